package dev.troupe.aurora.session;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The way to one {@link Session}, for one call at a time. A call runs at most once. */
interface Link {
  /**
   * Sends a call, and gives its outcome to {@code replyTo} exactly once.
   *
   * @param worthWaiting turns false when the other node is no longer the one to ask
   * @return what cancels this call
   */
  Runnable call(Call call, BooleanSupplier worthWaiting, Consumer<Outcome> replyTo);

  /** Ends the session, and with it its transaction. */
  void close();
}
