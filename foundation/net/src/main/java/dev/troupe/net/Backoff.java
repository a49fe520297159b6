package dev.troupe.net;

import java.time.Duration;
import org.apache.pekko.annotation.InternalApi;

/**
 * Waits after a failure, and twice as long after each further one, up to a bound. Times are those
 * of a monotonic clock, in nanoseconds.
 */
@InternalApi
public final class Backoff {

  private final long min;
  private final long max;
  private long wait;
  private long until;
  private boolean waiting;

  public Backoff(Duration min, Duration max) {
    this.max = max.toNanos();
    this.min = Math.min(min.toNanos(), this.max);
    this.wait = this.min;
  }

  /** Waits from now on; for how long. */
  public Duration failed(long now) {
    long chosen = wait;
    until = now + chosen;
    waiting = true;
    wait = Math.min(2 * wait, max);
    return Duration.ofNanos(chosen);
  }

  /** Has failed, and has not gone on yet. */
  public boolean isWaiting() {
    return waiting;
  }

  /** Has waited for long enough. */
  public boolean isOver(long now) {
    return waiting && now - until >= 0;
  }

  /** Tries again: the next failure waits longer. */
  public void goOn() {
    waiting = false;
  }

  /** All is well again: the next failure is a first one. */
  public void reset() {
    waiting = false;
    wait = min;
  }
}
