package dev.troupe.raft.leader;

/**
 * Tracks whether a follower keeps up, in rounds (thesis 4.2.1). A round begins at a heartbeat, and
 * ends when the follower has acknowledged the log as it was then. One quick round says little of a
 * machine that is cold or busy, so a new voter must pass several in a row.
 */
public final class Probation {
  public static final int ROUNDS = 5;

  private long sinceNanos;
  private long index;
  private boolean answered;
  private int passed;

  Probation(long lastIndex, long now) {
    begin(lastIndex, now);
  }

  void onAccepted(long matchIndex) {
    answered |= matchIndex >= index;
  }

  /**
   * @param limit for one round, in nanoseconds
   */
  void onHeartbeat(long lastIndex, long now, long limit) {
    if (now - sinceNanos > limit) {
      passed = 0;
    } else if (answered) {
      passed = Math.min(ROUNDS, passed + 1);
    }
    if (answered) {
      begin(lastIndex, now);
    }
  }

  boolean isPassed() {
    return passed == ROUNDS;
  }

  private void begin(long lastIndex, long now) {
    index = lastIndex;
    sinceNanos = now;
    answered = false;
  }
}
