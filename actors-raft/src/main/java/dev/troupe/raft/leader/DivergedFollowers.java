package dev.troupe.raft.leader;

import dev.troupe.raft.member.Member;
import dev.troupe.raft.protocol.AdminMessage;
import dev.troupe.raft.protocol.RaftMessage;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * A leader's work in a group whose members run different versions of a {@code SpeculativeMachine}.
 * It sends snapshots to those that have diverged. When they are a majority, or before its own stop,
 * it brings them up to date and hands over, so that the loss of the last old member loses nothing.
 */
public final class DivergedFollowers {

  // In election timeouts.
  private static final int BETWEEN_SNAPSHOTS = 2;
  private static final int AFTER_UNREADABLE = 30;
  private static final int LONGEST_HOLD = 15;

  /** A follower that says nothing of a divergence for so many heartbeats has none. */
  private static final int QUIET_BEATS = 3;

  private static final class Need {
    long index;
    boolean unreadable; // it could not restore the last snapshot, and may fail at the next
    long lapsesAt;
    long nextAt;
    long awaited; // the index of the snapshot that is being taken for it, or 0
  }

  private final Member me;
  private final Replicator replicator;
  private final LeadershipTransfer transfer;
  private final BooleanSupplier drained;
  private final Runnable appendTick;
  private final Map<String, Need> needs = new TreeMap<>();
  private boolean holding;
  private boolean stopping;
  private long holdEnd; // of the last one, which the next must not follow at once
  private long quietSince;

  /**
   * @param drained whether all that the leader has taken is applied
   */
  public DivergedFollowers(
      Member me,
      Replicator replicator,
      LeadershipTransfer transfer,
      BooleanSupplier drained,
      Runnable appendTick) {
    this.me = me;
    this.replicator = replicator;
    this.transfer = transfer;
    this.drained = drained;
    this.appendTick = appendTick;
    this.holdEnd = me.now() - timeouts(BETWEEN_SNAPSHOTS);
  }

  public void onNeeded(RaftMessage.SnapshotNeeded message) {
    Need need = needs.get(message.from());
    if (need == null) {
      need = new Need();
      need.nextAt = me.now();
      needs.put(message.from(), need);
    } else if (message.unreadable() && !need.unreadable) {
      need.nextAt = me.now() + timeouts(AFTER_UNREADABLE);
    }
    need.index = message.index();
    need.unreadable = message.unreadable();
    need.lapsesAt = me.now() + quietTime();
  }

  /** New commands are to be refused. */
  public boolean holds() {
    return holding || me.finalSnapshot().isAsked() || me.divergence().exists();
  }

  /** Prepares the leader's stop; false once nothing is left to do for the others. */
  public boolean handsOverForStop() {
    if (!stopping) {
      stopping = true;
      hold();
    }
    step();
    return holding || transfer.isUnderWay();
  }

  /** To be called at each heartbeat. */
  public void step() {
    if (me.divergence().exists()) {
      holding = false;
      if (me.divergence().hasLasted(quietTime())) {
        handOver();
      }
      return;
    }
    if (needs.isEmpty() && !holding) {
      return;
    }
    needs.keySet().removeIf(member -> !me.configuration().isMember(member));
    boolean rested = me.now() - holdEnd >= timeouts(BETWEEN_SNAPSHOTS);
    if (!holding && rested && me.configuration().isQuorum(this::awaitsSnapshot)) {
      hold();
    }
    if (me.hasAppliedThisTerm()) { // until then this leader may yet diverge itself
      needs.forEach(this::serve);
    }
    if (holding) {
      handOverOnceQuiet();
    }
  }

  private void hold() {
    holding = true;
    holdEnd = me.now() + timeouts(LONGEST_HOLD);
    quietSince = me.now();
    replicator.release();
  }

  private void handOverOnceQuiet() {
    if (!drained.getAsBoolean() || needs.keySet().stream().anyMatch(this::awaitsSnapshot)) {
      quietSince = me.now();
    }
    boolean quiet = me.now() - quietSince >= quietTime();
    boolean ready = quiet || (needs.isEmpty() && drained.getAsBoolean());
    boolean alone = me.configuration().voters().size() == 1;
    if ((ready && (alone || handOver())) || quiet) {
      holding = false;
      holdEnd = me.now();
    } else if (me.now() - holdEnd > 0) {
      holding = false;
      holdEnd = me.now() + timeouts(AFTER_UNREADABLE); // a slow follower must not stop the group
    }
  }

  /** Prefers a voter that had diverged, as it runs the version that is to stay. */
  private boolean handOver() {
    if (transfer.isUnderWay()) {
      return true;
    }
    long silent = me.settings().electionTimeoutMin().toNanos();
    Optional<String> successor =
        replicator.statuses().entrySet().stream()
            .filter(follower -> follower.getValue().silentNanos() < silent)
            .map(Map.Entry::getKey)
            .filter(it -> me.configuration().isVoter(it) && replicator.hasAll(it))
            .filter(it -> !hasDiverged(it))
            .max(Comparator.comparing(needs::containsKey));
    if (successor.isPresent()) {
      transfer.begin(
          new AdminMessage.TransferLeadership(successor, me.context().getSystem().ignoreRef()));
    }
    return successor.isPresent();
  }

  private void serve(String follower, Need need) {
    boolean urgent = holding && !need.unreadable && drained.getAsBoolean();
    boolean due = urgent || me.now() - need.nextAt >= 0;
    if (!hasDiverged(follower) || !due || replicator.sendsSnapshot(follower)) {
      return;
    }
    if (need.awaited == 0 || urgent) {
      need.awaited = Math.max(need.index, me.commitIndex());
    }
    if (me.state().snapshot().index() >= need.awaited) {
      replicator.sendSnapshot(follower);
      need.awaited = 0;
      need.nextAt = me.now() + timeouts(need.unreadable ? AFTER_UNREADABLE : BETWEEN_SNAPSHOTS);
    } else if (me.log().lastIndex() < need.awaited) {
      appendTick.run(); // a member takes only a snapshot that is later than its own
    } else {
      me.compaction().request(need.awaited, replicator.transfer());
    }
  }

  /** It restores the snapshot now, and speaks up again if that does not help. */
  public void onInstalled(String follower) {
    Need need = needs.get(follower);
    if (need != null) {
      need.lapsesAt = me.now();
    }
  }

  private boolean hasDiverged(String follower) {
    Need need = needs.get(follower);
    return need != null && me.now() - need.lapsesAt < 0;
  }

  private boolean awaitsSnapshot(String follower) {
    return hasDiverged(follower) && !needs.get(follower).unreadable;
  }

  private long quietTime() {
    return QUIET_BEATS * me.settings().heartbeatInterval().toNanos();
  }

  private long timeouts(int count) {
    return count * me.settings().electionTimeoutMax().toNanos();
  }
}
