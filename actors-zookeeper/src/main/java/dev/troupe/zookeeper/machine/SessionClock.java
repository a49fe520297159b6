package dev.troupe.zookeeper.machine;

/**
 * The time that sessions' timeouts count: the milliseconds in which the group has served.
 *
 * <p>Log time cannot tell, because a leader goes on stamping entries while it cannot commit them.
 * But it proposes a tick only after it has applied something since the last one. So this clock runs
 * for one interval after each tick, and then waits for the next.
 *
 * @param served its reading at the last tick
 * @param lastTick log time, as is {@code pausedUntil}
 */
record SessionClock(long served, long lastTick, long pausedUntil) {
  /** While there are sessions, the leader commits a tick so often. */
  static final long TICK_MILLIS = 500;

  /** A tick so long after the last may itself have waited for its commit, and clients with it. */
  private static final long LATE_MILLIS = 2 * TICK_MILLIS;

  /** After so long without a tick, clients may have lost their connections. */
  private static final long OUTAGE_MILLIS = 4 * TICK_MILLIS;

  /** A clock that reads as log time does at this moment. */
  static SessionClock startedAt(long time) {
    return new SessionClock(time, time, 0);
  }

  /** Its reading at this log time, which is not before the last tick. */
  long at(long time) {
    return served + Math.max(0, Math.min(time, nextTick()) - Math.max(lastTick, pausedUntil));
  }

  long nextTick() {
    return lastTick + TICK_MILLIS;
  }

  boolean showsOutage(long time) {
    return time - lastTick > OUTAGE_MILLIS;
  }

  SessionClock tickedAt(long time) {
    boolean late = time - lastTick > LATE_MILLIS;
    return new SessionClock(at(time), time, late ? time + TICK_MILLIS : pausedUntil);
  }
}
