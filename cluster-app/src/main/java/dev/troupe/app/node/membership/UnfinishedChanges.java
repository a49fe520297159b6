package dev.troupe.app.node.membership;

import dev.troupe.app.status.ClusterView;
import dev.troupe.net.NodeClock;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends each change of members one way or the other, whatever became of the command and the leader
 * that began it. In a node's groups a learner is always a voter on its way in, so the log alone
 * tells a new leader what is unfinished.
 */
public final class UnfinishedChanges {
  private static final Logger LOG = LoggerFactory.getLogger(UnfinishedChanges.class);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);

  /** A learner that runs answers several heartbeats within this time. */
  private static final Duration SILENT = Duration.ofSeconds(2);

  /** Below the 30 s that `troupe members` waits by default, so that it can tell the outcome. */
  static final Duration GIVE_UP = Duration.ofSeconds(20);

  /** Longer than an ordinary addition takes, and than a command needs to ask a new leader. */
  static final Duration TAKE_OVER = Duration.ofSeconds(5);

  /** What the leader does with a learner. */
  record Ending(String group, String learner, String address, boolean admit) {}

  private final Lasting lasting = new Lasting();

  /** Looks at this node's groups until it is cancelled. */
  public static Cancellable start(ActorSystem<?> system) {
    UnfinishedChanges changes = new UnfinishedChanges();
    Raft raft = Raft.get(system);
    NodeClock clock = NodeClock.system();
    return raft.followStatus(
        groups ->
            changes
                .check(groups, clock.monotonicNanos())
                .forEach(ending -> carryOut(raft, ending)));
  }

  synchronized List<Ending> check(List<RaftStatus> groups, long nanos) {
    lasting.look(nanos);
    List<Ending> endings = new ArrayList<>();
    for (RaftStatus own : groups) {
      boolean isStore = own.group().equals(ClusterView.STORE);
      if (own.leading().isEmpty() || !(isStore || RoleVoters.keep(own.group()))) {
        continue;
      }
      for (Map.Entry<String, String> learner : own.configuration().learners().entrySet()) {
        RaftStatus.Follower follower = own.leading().get().followers().get(learner.getKey());
        boolean answers = follower != null && follower.silentNanos() < SILENT.toNanos();
        String what = own.group() + " " + learner.getKey() + " " + answers;
        // The other groups follow the store's, and so ask for their voters again by themselves.
        if (answers ? isStore && lasting.holds(what, TAKE_OVER) : lasting.holds(what, GIVE_UP)) {
          endings.add(new Ending(own.group(), learner.getKey(), learner.getValue(), answers));
        }
      }
    }
    return endings;
  }

  /** The leader refuses a second addition while the first goes on, which does no harm. */
  private static void carryOut(Raft raft, Ending ending) {
    if (ending.admit()) {
      raft.addMember(ending.group(), ending.learner(), ending.address(), ANSWER_LIMIT);
    } else {
      LOG.warn("{} does not answer: the group {} drops it", ending.learner(), ending.group());
      raft.removeMember(ending.group(), ending.learner(), ANSWER_LIMIT);
    }
  }
}
