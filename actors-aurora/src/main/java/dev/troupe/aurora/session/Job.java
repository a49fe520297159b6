package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlException;
import dev.troupe.net.NodeClock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A call on its way through a {@link Session}. */
final class Job implements Session.Command {
  /** About a round trip to a client on the same machine. */
  private static final long SPIN_NANOS =
      Runtime.getRuntime().availableProcessors() > 1 ? 200_000 : 0;

  final Call call;
  final Consumer<Outcome> replyTo;

  /** Set by other threads, because a running statement keeps its actor from reading mail. */
  volatile boolean cancelled;

  /** Whether the session's next call is in its mailbox. */
  private final BooleanSupplier isFollowed;

  Job(Call call, Consumer<Outcome> replyTo, BooleanSupplier isFollowed) {
    this.isFollowed = isFollowed;
    this.call = call;
    this.replyTo = replyTo;
  }

  /**
   * Keeps the thread awake for a moment. To wake one takes longer than a short statement, and all
   * writers wait for the session that has the turn.
   */
  void spinUntilFollowed(NodeClock clock) {
    long began = clock.monotonicNanos();
    while (!isFollowed.getAsBoolean() && clock.monotonicNanos() - began < SPIN_NANOS) {
      Thread.onSpinWait();
    }
  }

  Outcome.Failure failure(SqlException why) {
    return new Outcome.Failure(call.context(), why);
  }

  /** Whether BEGIN or SAVEPOINT came before. */
  boolean isInTransaction() {
    return call.context().phase() != Context.Phase.NONE;
  }
}
