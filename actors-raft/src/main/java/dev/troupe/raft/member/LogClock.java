package dev.troupe.raft.member;

import dev.troupe.raft.RaftClock;

/**
 * Log time, by which keys, leases and sessions expire. It begins at the wall clock, passes as the
 * monotonic clock does, and approaches the wall clock slowly: so a step of that one neither ends
 * what has time left nor prolongs it.
 */
public final class LogClock {

  private static final long MILLI = 1_000_000;

  /** Log time runs fast or slow by one part in so many at most. */
  private static final long SLEW = 100;

  /** A clock that was not read for long must not make up for it by a leap. */
  private static final long MOST_SLEWED_NANOS = 1_000 * MILLI;

  private final RaftClock clock;
  private long millis;
  private long nanos;
  private long readAt;
  private boolean ofTheGroup;

  public LogClock(RaftClock clock) {
    this.clock = clock;
    this.millis = clock.wallMillis();
    this.readAt = clock.monotonicNanos();
  }

  /**
   * Milliseconds since the epoch.
   *
   * @param stamped the last stamp of the log; a clock that is behind it goes on from there
   */
  long now(long stamped) {
    long elapsed = clock.monotonicNanos() - readAt;
    readAt += elapsed;
    add(elapsed);
    long most = Math.min(elapsed, MOST_SLEWED_NANOS) / SLEW;
    long behind = clamp(clock.wallMillis() - millis, MOST_SLEWED_NANOS / MILLI) * MILLI;
    add(clamp(behind, most));
    millis = Math.max(millis, stamped);
    return millis;
  }

  /** The leader's log time is known to lie between these two now. */
  void setBetween(long least, long most) {
    millis = Math.min(now(least), most);
  }

  /** False while it rests on this machine's wall clock at the start alone. */
  boolean isOfTheGroup() {
    return ofTheGroup;
  }

  /** Its member leads, or it was seen to agree with a clock that is the group's. */
  void confirm() {
    ofTheGroup = true;
  }

  private void add(long more) {
    millis += Math.floorDiv(nanos + more, MILLI);
    nanos = Math.floorMod(nanos + more, MILLI);
  }

  private static long clamp(long value, long bound) {
    return Math.max(-bound, Math.min(bound, value));
  }
}
