package dev.troupe.cluster;

import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;

/** Starts a part at its first use. A start that has failed fails again with the same reason. */
@InternalApi
public final class Once<T> implements Supplier<T> {
  private final Supplier<T> start;
  private volatile T started;
  private RuntimeException failure;

  /** With what starts the part; it runs on the first caller's thread, while others wait. */
  public Once(Supplier<T> start) {
    this.start = start;
  }

  @Override
  public T get() {
    T known = started;
    return known == null ? startNow() : known;
  }

  private synchronized T startNow() {
    if (started == null && failure == null) {
      try {
        started = start.get();
      } catch (RuntimeException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
    return started;
  }
}
