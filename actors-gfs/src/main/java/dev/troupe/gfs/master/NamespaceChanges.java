package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.master.chunks.Leases;
import dev.troupe.gfs.master.chunks.Retirements;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.chunks.Versions;
import dev.troupe.gfs.master.metadata.Decision;
import dev.troupe.gfs.master.metadata.GivenAnswers;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.master.packs.Packs;
import dev.troupe.gfs.master.quotas.Quotas;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.OnBehalf;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Carries out a client's change of the namespace (§4.1): holds its decision against the limits,
 * ends the leases in its way, logs it and answers.
 */
record NamespaceChanges(
    RequestRouter router,
    Servers servers,
    Leases leases,
    Versions chunks,
    Revocations revocations,
    Writers writers,
    Snapshots snapshots,
    Retirements retirements,
    HeapCapacity room,
    Capacity capacity,
    Quotas quotas,
    MasterAudit audit) {

  void setQuota(Turn turn, AttributeMessage.SetQuota ask) {
    OptionalLong total = capacity.totalBytes(turn);
    if (ask.bytes() == Quota.HALF && total.isEmpty()) {
      String why = "not all chunkservers have told of their room yet";
      turn.send(ask.replyTo(), new Refused(ask.id(), Refusal.NOT_YET, why));
      return;
    }
    long bytes = ask.bytes() == Quota.HALF ? total.getAsLong() / 2 : ask.bytes();
    long files = ask.files() == Quota.HALF ? room.namesAtBest() / 2 : ask.files();
    change(
        turn, new AttributeMessage.SetQuota(ask.replyTo(), ask.id(), ask.path(), bytes, files), 0);
  }

  /**
   * Whatever changes the namespace takes effect once, however often it is asked for.
   *
   * @param untilNanos for how long the request may wait for leases to end
   */
  void change(Turn turn, MasterRequest sent, long untilNanos) {
    MasterRequest request = OnBehalf.opened(sent).request();
    GivenAnswers.Key key = GivenAnswers.Key.of(request);
    GfsMessage.Answer answer = turn.state().answers().to(key);
    if (answer == null) {
      Metadata before = turn.state();
      Decision first = snapshots.withinQuotas(turn, router.decideSafely(turn, sent));
      if (Packs.holdsBack(turn, request, first) || snapshots.holdsBack(turn, request, first)) {
        return;
      }
      Optional<Refused> notNow =
          room.refusal(turn.state(), request.id(), first.events())
              .map(full -> Capacity.ofNames(turn.state(), full))
              .or(() -> stopWriters(turn, request.id(), first.events()));
      if (notNow.isPresent()) {
        // Not in the operation log: the client asks again, and it may be possible then.
        turn.send(request.replyTo(), notNow.get());
        return;
      }
      // A snapshot has more bytes once the files of records are sealed.
      Decision decision = turn.state() == before ? first : snapshots.withinQuotas(turn, first);
      if (snapshots.begin(turn, request, decision)) {
        return;
      }
      if (!revocations.allow(turn, decision.events())) {
        if (!revocations.keep(sent, untilNanos)) {
          turn.send(
              request.replyTo(),
              new Refused(request.id(), Refusal.BUSY, "too many requests wait for leases to end"));
        }
        return;
      }
      if (!decision.events().isEmpty()) {
        audit.changing(turn.state().names(), request, decision.answer());
      }
      decision.events().forEach(turn::record);
      decision.events().forEach(event -> checkAgain(turn, event));
      decision.events().forEach(event -> quotas.recorded(turn, event));
      retirements.forgetEnded(turn);
      answer = decision.answer();
      // A refusal too: the request may come again, late, when it could be done.
      turn.record(new GfsEvent.Answered(key.node(), key.actor(), key.id(), answer));
    }
    turn.send(request.replyTo(), answer);
  }

  /** Why chunks cannot be shared yet: somebody may still write to their files. */
  private Optional<Refused> stopWriters(Turn turn, long id, List<GfsEvent> events) {
    for (GfsEvent event : events) {
      if (event instanceof GfsEvent.SnapshotTaken taken) {
        return leases.seals().seal(turn, id, NamespacePath.of(taken.from()), chunks);
      } else if (event instanceof GfsEvent.Reopened reopened) {
        return writers.makeWay(turn, id, reopened);
      }
    }
    return Optional.empty();
  }

  /** The sweep over all chunks would come to these only minutes later. */
  private void checkAgain(Turn turn, GfsEvent event) {
    if (event instanceof GfsEvent.ReplicationSet set) {
      turn.state().names().file(set.fileId()).chunks().forEach(servers::changed);
    }
  }
}
