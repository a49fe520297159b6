package dev.troupe.raft.leader;

import dev.troupe.raft.member.Member;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the followers that are about to stop. A leader that loses its majority with them takes no
 * more commands: those would stay behind all snapshots, for the next version to run.
 */
public final class LeavingFollowers {
  private final Member me;
  private final Replicator replicator;
  private final Map<String, Long> lastNotices = new HashMap<>();

  public LeavingFollowers(Member me, Replicator replicator) {
    this.me = me;
    this.replicator = replicator;
  }

  public void onLeaving(String follower) {
    lastNotices.put(follower, me.now());
  }

  public boolean takeTheMajority() {
    if (lastNotices.isEmpty()) {
      return false;
    }
    // By then a follower is back, or a leader that needs it has stepped down.
    long lapse = 2 * me.settings().electionTimeoutMax().toNanos();
    lastNotices.values().removeIf(at -> me.now() - at > lapse);
    return !lastNotices.isEmpty() && !me.configuration().isQuorum(this::stays);
  }

  private boolean stays(String voter) {
    return voter.equals(me.self())
        || (!lastNotices.containsKey(voter)
            && replicator.matchIndex(voter) > 0
            && replicator.statuses().get(voter).silentNanos()
                < me.settings().electionTimeoutMax().toNanos());
  }
}
