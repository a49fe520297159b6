package dev.troupe.raft.member;

import dev.troupe.raft.RaftStatus;
import java.util.Optional;

/**
 * Tracks whether a member has applied all that was committed when it first met a leader. From then
 * on it counts as caught up until its next start, so that a lag under load never looks like a
 * start.
 */
public final class CatchUp {

  private final Member me;
  private boolean done;
  private long term; // in which the target was set
  private long target;
  private long snapshotBytes;

  CatchUp(Member me) {
    this.me = me;
  }

  /** The leader of this term has committed so much; only its first word counts. */
  public void aimAt(long index) {
    if (!done && term != me.state().term()) {
      term = me.state().term();
      target = index;
      review();
    }
  }

  /** So much of a snapshot was received or restored. */
  public void onSnapshotBytes(long bytes) {
    snapshotBytes = bytes;
  }

  void onApplied() {
    if (!done) {
      snapshotBytes = 0;
      review();
    }
  }

  /** A new leader knows what is committed only once an entry of its own term is (§8). */
  private void review() {
    long applied = me.lastApplied();
    done =
        term == me.state().term()
            && applied >= target
            && me.log().knows(applied)
            && me.log().term(applied) == term;
  }

  /** Empty too if nothing is known to be missing, or if no replay can bring the state back. */
  Optional<RaftStatus.Loading> progress(boolean knowsLeader) {
    long applied = me.lastApplied();
    boolean loads = !done && (knowsLeader || applied < me.commitIndex());
    long end = Math.max(applied + 1, Math.max(target, me.commitIndex()));
    return loads && !me.divergence().exists()
        ? Optional.of(new RaftStatus.Loading(applied, end, snapshotBytes))
        : Optional.empty();
  }
}
