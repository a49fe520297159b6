package dev.troupe.gfs;

import dev.troupe.gfs.GfsEvent.SnapshotTaken;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.Working;
import java.util.Optional;

/**
 * Takes the snapshots of large trees, one at a time and a step with each batch. The log has all
 * steps, so a new master goes on with them. The client asks again until its answer is logged.
 */
final class MasterSnapshots {
  private final int step;
  private final long chunkSize;

  MasterSnapshots(GfsSettings settings) {
    this.step = settings.names().snapshotStep();
    this.chunkSize = settings.chunkSize();
  }

  /** Whether it has told the client to wait, for its own snapshot or for the one before. */
  boolean holdsBack(MasterTurn turn, MasterRequest request, MasterDecision decision) {
    SnapshotUnderWay running = turn.state().snapshot();
    boolean waits =
        running != null
            && (running.request().equals(MasterAnswers.Key.of(request))
                || large(turn, decision).isPresent());
    if (waits) {
      turn.send(request.replyTo(), new Working(request.id()));
    }
    return waits;
  }

  /** Whether the decision was for the snapshot of a large tree, which has begun in its place. */
  boolean begin(MasterTurn turn, MasterRequest request, MasterDecision decision) {
    Optional<SnapshotTaken> large = large(turn, decision);
    large.ifPresent(
        taken -> {
          MasterAnswers.Key key = MasterAnswers.Key.of(request);
          turn.record(
              new GfsEvent.SnapshotBegun(
                  taken.from(), taken.to(), key.node(), key.actor(), key.id()));
          turn.send(request.replyTo(), new Working(request.id()));
        });
    return large.isPresent();
  }

  private Optional<SnapshotTaken> large(MasterTurn turn, MasterDecision decision) {
    if (decision.events().isEmpty() || !(decision.events().get(0) instanceof SnapshotTaken taken)) {
      return Optional.empty();
    }
    Namespace names = turn.state().names();
    Namespace.Entry top = names.entry(NamespacePath.of(taken.from()));
    FolderRow.Totals tree = names.totals(top);
    // A chunk takes as long as a name. Folders do not count chunks, so the usual size must do.
    long rows = tree.files() + tree.folders() + tree.length() / chunkSize;
    return top.isFolder() && rows > step ? Optional.of(taken) : Optional.empty();
  }

  void goOn(MasterTurn turn) {
    SnapshotUnderWay running = turn.state().snapshot();
    if (running == null) {
      return;
    }
    if (running.next() != null) {
      turn.record(new GfsEvent.SnapshotAdvanced(step));
      return;
    }
    MasterAnswers.Key key = running.request();
    Optional<MasterDecision> refused =
        SnapshotRules.refusalOfTarget(turn.state().names(), key.id(), running.to());
    turn.record(new GfsEvent.SnapshotEnded(refused.isEmpty()));
    GfsMessage.Answer answer = refused.orElse(MasterDecision.done(key.id())).answer();
    turn.record(new GfsEvent.Answered(key.node(), key.actor(), key.id(), answer));
  }
}
