package dev.troupe.raft.apply;

import dev.troupe.raft.RaftClock;
import java.util.concurrent.TimeUnit;

/**
 * How long a quick state machine has kept the members' thread with commands that are not quick,
 * such as scripts. Many of them in a row must not hold up heartbeats until an election begins.
 */
final class TimeSlice {

  /** Commands that take less never make the machine pause. */
  private static final long QUICK_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final RaftClock clock;
  private long last;
  private long used;

  TimeSlice(RaftClock clock) {
    this.clock = clock;
    this.last = clock.monotonicNanos();
  }

  /** The machine gets the thread; the time that others had it is to its credit. */
  void resume() {
    used = Math.max(0, used - elapsed());
  }

  /** A command was applied: true if others are to have the thread now. */
  boolean isUsedUp() {
    long took = elapsed();
    used += took > QUICK_NANOS ? took : 0;
    if (used < SLICE_NANOS) {
      return false;
    }
    used = 0;
    return true;
  }

  private long elapsed() {
    long elapsed = clock.monotonicNanos() - last;
    last += elapsed;
    return elapsed;
  }
}
