package dev.troupe.raft.member;

import dev.troupe.raft.apply.RaftApplier;
import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.rules.SnapshotRules;
import dev.troupe.raft.snapshot.CheckpointFiles;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/** A member's own snapshots (§7): when one is due, and what becomes of the log before it. */
public final class Compaction {

  private static final double LEAST_PHASE = 0.1;

  private final Member me;
  private final ActorRef<RaftApplier.Command> applier;
  private boolean underWay;
  private boolean lastIsDamaged;
  private boolean tookOver;
  private long requested; // the index that a snapshot was asked to reach
  private long nextAt; // after a failure, not at once
  private long lastPart; // of the node's budget, when a snapshot could last have been taken

  /** Part of a full log at which the first snapshot is due; see {@link #threshold}. */
  private final double phase;

  Compaction(Member me, ActorRef<RaftApplier.Command> applier) {
    this.me = me;
    this.applier = applier;
    this.nextAt = me.now();
    this.lastPart = logBytes();
    int hash = (me.setup().group() + '/' + me.self()).hashCode() * 0x9E3779B9; // golden ratio
    this.phase = LEAST_PHASE + (1 - LEAST_PHASE) * Integer.toUnsignedLong(hash) / (1L << 32);
  }

  /** Whether a follower needs the last snapshot, or the log behind it. */
  public enum Transfer {
    NONE,
    /** It is being sent the snapshot, and answers; a new one would make it begin again. */
    UNDER_WAY,
    /** It gets on with it, or with what has come up since. */
    GETS_ON
  }

  /** Takes a snapshot if the log has grown enough. */
  public void startIfDue(Transfer transfer) {
    me.setup().share().holdLog(me.log().bytes());
    long bytes =
        switch (transfer) {
          case NONE -> threshold();
          case UNDER_WAY -> mostLogBytes();
          case GETS_ON -> mostWhileItGetsOn();
        };
    boolean mayTry = isPossible() && !underWay && me.now() - nextAt >= 0;
    boolean due =
        lastIsDamaged
            ? me.lastApplied() > me.state().snapshot().index()
            : SnapshotRules.isDue(me.state(), me.lastApplied(), bytes);
    due |= isRequested() && me.lastApplied() >= requested && transfer == Transfer.NONE;
    if (mayTry && due) {
      underWay = true;
      applier.tell(RaftApplier.TakeSnapshot.INSTANCE);
    } else if (mayTry && transfer == Transfer.NONE) {
      lastPart = logBytes();
    }
  }

  /** Takes a snapshot of the entries up to this one or further, however short the log is. */
  public void request(long index, Transfer transfer) {
    requested = Math.max(requested, index);
    startIfDue(transfer);
  }

  /**
   * A new version of a {@code SpeculativeMachine} takes none before it has run all old entries. If
   * it cannot, the last version is needed again, and may be unable to read the new one's snapshot.
   */
  boolean isPossible() {
    if (!me.speculates()) {
      return true;
    }
    tookOver = !me.divergence().exists() && (tookOver || me.hasAppliedThisTerm());
    return tookOver;
  }

  /** A requested snapshot is neither taken nor has it failed. */
  boolean isRequested() {
    return requested > me.state().snapshot().index();
  }

  /** Another group may have taken its part of the budget, while this one applies nothing. */
  public void onHeartbeat(Supplier<Transfer> transfer) {
    if (logBytes() < lastPart || isRequested()) {
      startIfDue(transfer.get());
    }
  }

  /**
   * At twice the state, so that writing it costs no more than half of what its log has cost, as far
   * as there is room: the log is in memory. Groups that began together and are used alike would all
   * write snapshots at the same time, again and again: so the first one of each has a time of its
   * own.
   */
  private long threshold() {
    if (me.isOneOfMany() && !me.state().snapshot().exists()) {
      return (long) (phase * logBytes());
    }
    return Math.max(logBytes(), Math.min(mostLogBytes() / 2, 2 * stateBytes()));
  }

  /**
   * Whoever is sent a large state gets to its end if it takes it faster than clients write; were it
   * less than the state, a transfer might be begun again and again, for ever.
   */
  private long mostWhileItGetsOn() {
    return Math.max(mostLogBytes(), stateBytes());
  }

  /**
   * In the heap. A state on disk says nothing of the room for the log, and is never written whole.
   */
  private long stateBytes() {
    return me.setup().diskMachine() ? 0 : me.state().snapshot().size();
  }

  private long mostLogBytes() {
    return 4 * logBytes();
  }

  /** Of the settings; less where the node has many groups. */
  private long logBytes() {
    return me.setup().share().logBytes(me.settings().snapshots().logBytes());
  }

  private long keepBytes() {
    return (long) (me.settings().snapshots().keepBytes() * partOfLog());
  }

  /**
   * What this member may have of the log that it might have alone: 1, or less among many groups.
   */
  public double partOfLog() {
    return (double) logBytes() / me.settings().snapshots().logBytes();
  }

  /** The last one cannot be read: takes another one, as soon as more than that is applied. */
  public void replaceLast() {
    if (me.setup().snapshots()
        instanceof CheckpointFiles files) { // the next would share the damage
      files.suspect = true;
      throw new MemberProtocol.StorageFailed(me.self() + " (its checkpoint is damaged)");
    }
    lastIsDamaged = true;
    startIfDue(Transfer.NONE);
  }

  /** A new snapshot is wanted, but there is nothing that the last one does not hold. */
  public boolean lacksEntry() {
    return lastIsDamaged && me.log().lastIndex() == me.state().snapshot().index();
  }

  /** Our own snapshot is on disk, or failed. */
  public void onTaken(RaftApplier.SnapshotTaken taken) {
    underWay = false;
    if (taken.failure().isPresent()) {
      me.context()
          .getLog()
          .warn("{} could not write a snapshot: {}", me.self(), taken.failure().get());
      nextAt = me.now() + me.settings().storage().maxBackoff().toNanos();
      requested = 0;
      return;
    }
    SnapshotMeta snapshot = taken.snapshot();
    if (snapshot.index() <= me.state().snapshot().index()) {
      return; // a later one of the leader's has overtaken it
    }
    lastIsDamaged = false;
    SnapshotMeta meta = snapshot.with(me.state().configurationAt(snapshot.index()));
    me.record(SnapshotRules.compact(me.state(), meta, keepBytes()));
    me.flush();
    deleteOlderOnceDurable();
  }

  /** The leader's snapshot has taken the place of ours, and of the log before it. */
  void onInstalled() {
    lastIsDamaged = false;
    deleteOlderOnceDurable();
  }

  /**
   * Not those before the one that counts when the time has come: that may be a later one, of which
   * the journal does not know yet, and after a crash the member would look for one that is gone.
   */
  private void deleteOlderOnceDurable() {
    SnapshotMeta journalled = me.state().snapshot();
    me.whenDurable(() -> applier.tell(new RaftApplier.DeleteSnapshotsBefore(journalled)));
  }
}
