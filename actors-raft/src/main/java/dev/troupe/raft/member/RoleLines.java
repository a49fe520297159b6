package dev.troupe.raft.member;

import java.time.Duration;

/**
 * Decides which of a member's changes of role its log tells. A member without a majority stands
 * again every second, for as long as the others are away.
 */
final class RoleLines {
  /** An ordinary election has a pre-candidate, a candidate and perhaps a follower. */
  private static final int FIRST_LINES = 3;

  private static final long FIRST_PAUSE = Duration.ofSeconds(15).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofMinutes(10).toNanos();

  private int lines;
  private long pause = FIRST_PAUSE;
  private long toldAt;

  /** Tells each leader; of the time between two, the first changes and then ever fewer. */
  boolean tells(boolean knowsLeader, long now) {
    if (knowsLeader) {
      lines = 0;
      pause = FIRST_PAUSE;
    } else if (lines < FIRST_LINES) {
      lines++;
    } else if (now - toldAt >= pause) {
      pause = Math.min(2 * pause, LONGEST_PAUSE);
    } else {
      return false;
    }
    toldAt = now;
    return true;
  }
}
