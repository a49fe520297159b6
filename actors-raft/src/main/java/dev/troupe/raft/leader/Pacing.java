package dev.troupe.raft.leader;

import dev.troupe.raft.member.Member;
import dev.troupe.raft.protocol.MemberProtocol.Timeout;

/**
 * Paces what a busy leader of a thrifty group sends. The followers that made the last commit get
 * each entry at once. The spare ones get the entries at each firing of a timer, so many entries
 * share their messages and syncs. If a follower stalls, a spare one makes the next commit and takes
 * its place.
 *
 * <p>Pacing only delays messages, so safety does not depend on it.
 */
final class Pacing {

  private static final int PERIODS_PER_HEARTBEAT = 10;

  private final Member me;

  /** Whether the timer runs. It stops after a period without a new entry. */
  private boolean busy;

  /** Entries up to here are held back from nobody. */
  private long released;

  Pacing(Member me) {
    this.me = me;
  }

  boolean isBusy() {
    return busy;
  }

  boolean holdsBack(Progress follower) {
    return busy
        && follower.spare
        && follower.mode == Progress.Mode.REPLICATE
        && follower.nextIndex > released;
  }

  /** The first entries after a quiet time go to all. */
  void onAppended() {
    if (!busy && me.setup().network().isThrifty()) {
      beginPeriod();
    }
  }

  void onTimer() {
    busy = false;
    if (me.log().lastIndex() > released) {
      beginPeriod();
    }
  }

  void release() {
    released = me.log().lastIndex();
  }

  private void beginPeriod() {
    busy = true;
    release();
    me.timers()
        .startSingleTimer(
            Timeout.PACING,
            Timeout.PACING,
            me.settings().heartbeatInterval().dividedBy(PERIODS_PER_HEARTBEAT));
  }
}
