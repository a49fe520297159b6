package dev.troupe.raft.apply;

import dev.troupe.raft.StateMachine;
import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.raft.session.SessionTable;
import dev.troupe.raft.setup.Parent;
import dev.troupe.raft.setup.RaftSetup;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/** Reads a snapshot into a member's sessions and state machine, and judges a failure. */
record StateRestorer(
    RaftSetup setup,
    Parent member,
    StateMachine machine,
    SessionTable sessions,
    Optional<Checkpoints> onDisk) {

  Optional<Throwable> failureOfReading(SnapshotMeta snapshot) {
    try {
      if (onDisk.isPresent()) {
        onDisk.get().restore(snapshot, sessions);
      } else {
        SnapshotReader.read(
            setup.snapshots(),
            snapshot,
            this::restoreFrom,
            bytes -> member.tell(new SnapshotRead(bytes)));
      }
      return Optional.empty();
    } catch (Throwable e) { // thrown again by the actor
      return Optional.of(e);
    }
  }

  void notRestored(SnapshotMeta snapshot, Throwable failure) {
    if (failure instanceof SnapshotReader.Unusable unusable) {
      throw new StopsForGood.SnapshotUnusable(setup, snapshot, unusable);
    }
    if (failure instanceof IOException e) { // the member starts again, until its disk is well
      String where = setup.snapshots().where(snapshot);
      throw new UncheckedIOException("snapshot " + where + " cannot be read: " + e, e);
    }
    if (failure instanceof Error ofTheJvm) {
      throw ofTheJvm;
    }
    throw new IllegalStateException("snapshot " + snapshot + " was not restored", failure);
  }

  private void restoreFrom(DataInputStream in) throws IOException {
    sessions.restore(in);
    machine.restore(in);
    machine.nextDeadline(); // a state that cannot tell it is no state
  }
}
