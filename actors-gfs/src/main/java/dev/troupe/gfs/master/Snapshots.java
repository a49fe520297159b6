package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.Working;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.gfs.master.metadata.Decision;
import dev.troupe.gfs.master.metadata.GivenAnswers;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.master.metadata.QuotaTable;
import dev.troupe.gfs.master.metadata.SnapshotRules;
import dev.troupe.gfs.master.metadata.SnapshotUnderWay;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.master.quotas.Quotas;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.GfsEvent.SnapshotTaken;
import java.util.List;
import java.util.Optional;

/**
 * Takes the snapshots of large trees, one at a time and a step with each batch. The log has all
 * steps, so a new master goes on with them. The client asks again until its answer is logged.
 */
final class Snapshots {
  private final int step;
  private final long chunkSize;
  private final Quotas quotas;

  Snapshots(GfsSettings settings, Quotas quotas) {
    this.quotas = quotas;
    this.step = settings.names().snapshotStep();
    this.chunkSize = settings.chunkSize();
  }

  /**
   * The decision, or its refusal by a quota. Trying out a large snapshot would take time for each
   * name, so its source's totals stand in until it ends.
   */
  Decision withinQuotas(Turn turn, Decision decision) {
    Optional<SnapshotTaken> large = large(turn, decision);
    if (large.isEmpty()) {
      return quotas.judge(turn, decision);
    }
    if (decision.events().size() > 1) { // The steps of a large copy change no owners.
      String why =
          "you could not delete this copy, since others own its folders; copy smaller parts";
      return Decision.refused(
          decision.answer().id(), Refusal.BAD_REQUEST, RefusalTexts.DENIED + why);
    }
    QuotaTable table = turn.state().names().quotas();
    return quotas
        .rules()
        .refusalOfMore(
            table,
            decision.answer().id(),
            table.holdingFor(large.get().to()),
            table.totalsAt(large.get().from()))
        .map(Decision::answer)
        .orElse(decision);
  }

  /** Whether it has told the client to wait, for its own snapshot or for the one before. */
  boolean holdsBack(Turn turn, MasterRequest request, Decision decision) {
    SnapshotUnderWay running = turn.state().snapshot();
    boolean waits =
        running != null
            && (running.request().equals(GivenAnswers.Key.of(request))
                || large(turn, decision).isPresent());
    if (waits) {
      turn.send(request.replyTo(), new Working(request.id()));
    }
    return waits;
  }

  /** Whether the decision was for the snapshot of a large tree, which has begun in its place. */
  boolean begin(Turn turn, MasterRequest request, Decision decision) {
    Optional<SnapshotTaken> large = large(turn, decision);
    large.ifPresent(
        taken -> {
          GivenAnswers.Key key = GivenAnswers.Key.of(request);
          turn.record(
              new GfsEvent.SnapshotBegun(
                  taken.from(), taken.to(), key.node(), key.actor(), key.id()));
          turn.send(request.replyTo(), new Working(request.id()));
        });
    return large.isPresent();
  }

  private Optional<SnapshotTaken> large(Turn turn, Decision decision) {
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

  void goOn(Turn turn) {
    SnapshotUnderWay running = turn.state().snapshot();
    if (running == null) {
      return;
    }
    if (running.next() != null) {
      turn.record(new GfsEvent.SnapshotAdvanced(step));
      return;
    }
    GivenAnswers.Key key = running.request();
    Optional<Decision> refused =
        SnapshotRules.refusalOfTarget(turn.state().names(), key.id(), running.to())
            .or(() -> refusalOfQuota(turn, key.id()));
    turn.record(new GfsEvent.SnapshotEnded(refused.isEmpty()));
    GfsMessage.Answer answer = refused.orElse(Decision.done(key.id())).answer();
    turn.record(new GfsEvent.Answered(key.node(), key.actor(), key.id(), answer));
  }

  private Optional<Decision> refusalOfQuota(Turn turn, long id) {
    List<GfsEvent> placed = List.of(new GfsEvent.SnapshotEnded(true));
    return quotas.rules().refusal(turn.state(), id, placed, turn.millis()).map(Decision::answer);
  }
}
