package dev.troupe.gfs.master;

import dev.troupe.gfs.protocol.OperatorMessage;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.gfs.GfsEvent;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.protocol.OperatorMessage.AskRetirement;
import dev.troupe.gfs.GfsMessage.CreateRecords;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.protocol.OperatorMessage.EndRetirement;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.HeartbeatSeen;
import dev.troupe.gfs.GfsMessage.ListFolder;
import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.NodeReachable;
import dev.troupe.gfs.GfsMessage.OpenDraft;
import dev.troupe.gfs.GfsMessage.Publish;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Register;
import dev.troupe.gfs.GfsMessage.Rename;
import dev.troupe.gfs.GfsMessage.RenewDraft;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.ReplicaLost;
import dev.troupe.gfs.GfsMessage.Report;
import dev.troupe.gfs.protocol.OperatorMessage.Retire;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.GfsMessage.Unknown;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.ReplicaReport;
import dev.troupe.gfs.master.chunks.Arrivals;
import dev.troupe.gfs.master.chunks.Balancer;
import dev.troupe.gfs.master.chunks.Census;
import dev.troupe.gfs.master.chunks.ChunkSweep;
import dev.troupe.gfs.master.chunks.Copies;
import dev.troupe.gfs.master.chunks.Garbage;
import dev.troupe.gfs.master.chunks.LeaseRules;
import dev.troupe.gfs.master.chunks.Leases;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.NewVersion;
import dev.troupe.gfs.master.chunks.Numbering;
import dev.troupe.gfs.master.chunks.Registrations;
import dev.troupe.gfs.master.chunks.RetirementRules;
import dev.troupe.gfs.master.chunks.Retirements;
import dev.troupe.gfs.master.chunks.Server;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.chunks.Versions;
import dev.troupe.gfs.master.metadata.AppendRules;
import dev.troupe.gfs.master.metadata.AttributeRules;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.Decision;
import dev.troupe.gfs.master.metadata.DeletionRules;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.FileRules;
import dev.troupe.gfs.master.metadata.GivenAnswers;
import dev.troupe.gfs.master.metadata.MergeRules;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.master.metadata.NamespaceRules;
import dev.troupe.gfs.master.metadata.Reads;
import dev.troupe.gfs.master.metadata.SnapshotRules;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.master.packs.Packs;
import dev.troupe.gfs.master.quotas.QuotaRules;
import dev.troupe.gfs.master.quotas.Quotas;
import dev.troupe.net.Address;
import dev.troupe.net.audit.Audit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands each message of the active master to the part that deals with it. It has all that a crash
 * makes the master forget: who the chunkservers are, what they have, and who holds leases (§2.6.2).
 */
@InternalApi
public final class Desk {

  private static final Logger LOG = LoggerFactory.getLogger(Desk.class);

  private final GfsSettings settings;
  private final Address self;
  private final Servers servers;
  private final Arrivals arrivals;
  private final Locations locations;
  private final Leases leases;
  private final Registrations registrations;
  private final Numbering numbering;
  private final Versions chunks;
  private final Lengths lengths;
  private final Copies copies;
  private final Balancer balance;
  private final Operators operators;
  private final Retirements retirements;
  private final Garbage garbage;
  private final Revocations revocations;
  private final HeapRoom room;
  private final Deletions deletions;
  private final Capacity capacity;
  private final Writers writers;
  private final CopyOnWrite copyOnWrite;
  private final Snapshots snapshots;
  private final ObjectRequests objects;
  private final Packs packs;
  private final Quotas quotas;
  private MasterAudit audit = new MasterAudit(new Audit());

  /**
   * @param self where chunkservers answer
   * @param sinceNanos when this life of the master began
   */
  public Desk(
      GfsSettings settings, Peers peers, Address self, RandomGenerator random, long sinceNanos) {
    this.settings = settings;
    this.self = self;
    this.servers = new Servers(settings);
    this.arrivals = new Arrivals(settings);
    this.locations = new Locations(settings, servers, arrivals, sinceNanos);
    this.leases = new Leases(settings, servers, locations);
    this.registrations = new Registrations(settings, servers, locations, leases, self);
    this.numbering = new Numbering(servers, random);
    this.chunks = new Versions(settings, servers, locations, leases, numbering, self, random);
    this.lengths = new Lengths(settings, servers, locations, chunks, self, random);
    this.copies = new Copies(settings, servers, locations, leases, chunks, random);
    this.balance = new Balancer(settings, servers, locations, chunks, copies, sinceNanos);
    this.operators = new Operators(servers, locations, balance);
    this.retirements = new Retirements(settings, servers, locations, leases, chunks);
    this.garbage = new Garbage(settings, servers, chunks, self);
    this.revocations = new Revocations(settings, servers, locations, leases, chunks, sinceNanos);
    this.quotas = new Quotas(settings);
    this.snapshots = new Snapshots(settings, quotas);
    this.objects = new ObjectRequests(settings, servers, locations);
    this.packs = new Packs(settings, peers::readPacks);
    this.room = new HeapRoom(settings, peers);
    this.capacity = new Capacity(settings, servers, locations);
    this.deletions = new Deletions(settings, servers, locations, garbage, room, sinceNanos);
    this.writers = new Writers(settings, sinceNanos);
    this.copyOnWrite = new CopyOnWrite(settings, servers, locations, self, random);
  }

  public void auditTo(Audit log) {
    audit = new MasterAudit(log);
  }

  public void take(Turn turn, GfsMessage.ToMaster message) {
    if (message instanceof MasterRequest request) {
      request(turn, request);
    } else if (message instanceof Heartbeat beat) {
      heartbeat(turn, beat);
    } else if (message instanceof GfsMessage.ReplicaRoom left) {
      servers.heard(left);
    } else if (message instanceof Register part) {
      registrations.register(turn, part);
    } else if (message instanceof Report part) {
      registrations.report(turn, part);
    } else if (message instanceof ReplicaDone done) {
      replicaDone(turn, done);
    } else if (message instanceof ReplicaLost lost) {
      replicaLost(turn, lost);
    } else if (message instanceof NodeReachable hint) {
      servers.hint(hint);
      arrivals.hint(hint, turn.nanos());
    }
  }

  // ---- Clients ----

  private void request(Turn turn, MasterRequest request) {
    if (request instanceof Locate ask && ask.wantsLength() && lengths.ask(turn, ask)) {
      return;
    }
    numbering.prepare(turn, request);
    if (request instanceof AskLease ask) {
      askLease(turn, ask);
    } else if (request instanceof RenewDraft ask) {
      renewDraft(turn, ask);
    } else if (request instanceof ObjectMessage.KeepFile ask) {
      ObjectRequests.keep(turn, ask);
    } else if (request instanceof AskRetirement ask) {
      turn.send(ask.replyTo(), retirements.answer(turn, ask));
    } else if (request instanceof AttributeMessage.SetQuota ask) {
      setQuota(turn, ask);
    } else if (Reads.isOne(request) || request instanceof OperatorMessage.OperatorRequest) {
      turn.send(request.replyTo(), decideSafely(turn, request).answer());
    } else {
      change(turn, request, turn.nanos() + settings.master().requestTimeout().toNanos());
    }
  }

  private void setQuota(Turn turn, AttributeMessage.SetQuota ask) {
    OptionalLong total = capacity.totalBytes(turn);
    if (ask.bytes() == Quota.HALF && total.isEmpty()) {
      String why = "not all chunkservers have told of their room yet";
      turn.send(ask.replyTo(), new Refused(ask.id(), Refusal.NOT_YET, why));
      return;
    }
    long bytes = ask.bytes() == Quota.HALF ? total.getAsLong() / 2 : ask.bytes();
    long files = ask.files() == Quota.HALF ? room.namesAtBest() / 2 : ask.files();
    change(turn, new AttributeMessage.SetQuota(ask.replyTo(), ask.id(), ask.path(), bytes, files), 0);
  }

  /**
   * Whatever changes the namespace takes effect once, however often it is asked for.
   *
   * @param untilNanos for how long the request may wait for leases to end
   */
  private void change(Turn turn, MasterRequest request, long untilNanos) {
    GivenAnswers.Key key = GivenAnswers.Key.of(request);
    GfsMessage.Answer answer = turn.state().answers().to(key);
    if (answer == null) {
      Metadata before = turn.state();
      Decision first = snapshots.withinQuotas(turn, decideSafely(turn, request));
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
        if (!revocations.keep(request, untilNanos)) {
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
      decision.events().forEach(event -> lookAgain(turn, event));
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
  private void lookAgain(Turn turn, GfsEvent event) {
    if (event instanceof GfsEvent.ReplicationSet set) {
      turn.state().names().file(set.fileId()).chunks().forEach(servers::changed);
    }
  }

  /** Whatever a request has in it, it costs no more than itself: nothing is changed here yet. */
  private Decision decideSafely(Turn turn, MasterRequest request) {
    try {
      return decide(turn, request);
    } catch (RuntimeException senseless) {
      LOG.warn("The master cannot make sense of {}", request, senseless);
      return NamespaceRules.bad(request.id(), "the request makes no sense");
    }
  }

  private Decision decide(Turn turn, MasterRequest request) {
    Metadata state = turn.state();
    if (request instanceof Stat ask) {
      return Decision.answer(
          packs.terms(state, ask).orElseGet(() -> PlaceLookup.stat(turn, servers, locations, ask)));
    } else if (request instanceof PackMessage.PackRequest ask) {
      return packs.decide(turn, ask, bytes -> capacity.isFull(turn, bytes));
    } else if (request instanceof ListFolder ask) {
      return Decision.answer(Reads.list(state.names(), ask));
    } else if (request instanceof Locate ask) {
      FileEntry file = state.names().file(ask.fileId());
      return Decision.answer(
          SnapshotRules.refusalOfOlderClient(file, ask.id(), ask.knowsOrigins())
              .map(GfsMessage.Answer.class::cast)
              .orElseGet(() -> PlaceLookup.locate(turn, servers, locations, ask)));
    } else if (request instanceof OperatorMessage.OperatorRequest ask) {
      return Decision.answer(operators.answer(turn, ask));
    } else if (request instanceof ObjectMessage.ObjectRequest ask) {
      return objects.decide(turn, ask);
    } else if (request instanceof MakeFolder ask) {
      return ask.chargedTo() == null
          ? NamespaceRules.makeFolder(state.names(), ask)
          : QuotaRules.makeStagingFolder(state.names(), ask);
    } else if (request instanceof Delete ask) {
      return DeletionRules.delete(settings, state, ask);
    } else if (request instanceof Rename ask) {
      return NamespaceRules.rename(state.names(), ask);
    } else if (request instanceof GfsMessage.Merge ask) {
      return MergeRules.merge(settings, state, ask, turn.millis());
    } else if (request instanceof Retire ask) {
      return RetirementRules.begin(state.holders(), ask);
    } else if (request instanceof EndRetirement ask) {
      return RetirementRules.end(state.holders(), ask);
    } else if (request instanceof OpenDraft ask) {
      return FileRules.openDraft(settings, ask, state.nextFileId(), turn.millis());
    } else if (request instanceof Publish ask) {
      return AppendRules.isReopened(state.names().file(ask.fileId()))
          ? AppendRules.publish(state, ask, turn.millis())
          : FileRules.publish(state.names(), ask, turn.millis());
    } else if (request instanceof GfsMessage.Reopen ask) {
      return AppendRules.reopen(state, ask, turn.millis());
    } else if (request instanceof CreateRecords ask) {
      return FileRules.createRecords(
          settings, state.names(), ask, state.nextFileId(), turn.millis());
    }
    return decideOnNames(state.names(), request);
  }

  private Decision decideOnNames(Namespace names, MasterRequest request) {
    if (request instanceof AttributeMessage.Summarize ask) {
      return Decision.answer(
          ask.wantsQuotas() ? quotas.rules().list(names, ask) : Reads.summarize(names, ask));
    } else if (request instanceof AttributeMessage.SetQuota ask) {
      return quotas.rules().set(names, ask);
    } else if (request instanceof GfsMessage.ListDeleted ask) {
      return Decision.answer(DeletionRules.list(settings, names, ask));
    } else if (request instanceof GfsMessage.Undelete ask) {
      return DeletionRules.undelete(names, ask);
    } else if (request instanceof GfsMessage.Snapshot ask) {
      return SnapshotRules.snapshot(names, ask);
    } else if (request instanceof GfsMessage.DropDraft ask) {
      return AppendRules.drop(names, ask);
    } else if (request instanceof GfsMessage.Purge ask) {
      return DeletionRules.purge(names, ask);
    } else if (request instanceof AttributeMessage.SetReplication ask) {
      return AttributeRules.setReplication(names, ask);
    } else if (request instanceof AttributeMessage.SetAttributes ask) {
      return AttributeRules.setAttributes(names, ask);
    }
    return NamespaceRules.bad(request.id(), "the master does not know this request");
  }

  private void renewDraft(Turn turn, RenewDraft ask) {
    FileEntry draft = turn.state().names().file(ask.fileId());
    if (draft != null && draft.isDraft()) {
      draftUsed(turn, draft);
    } else if (!packs.renew(turn, ask.fileId())) {
      turn.send(ask.replyTo(), new Refused(ask.id(), Refusal.NOT_FOUND, "the file was given up"));
      return;
    }
    turn.send(ask.replyTo(), new Done(ask.id()));
  }

  private void draftUsed(Turn turn, FileEntry draft) {
    deletions.draftUsed(draft.id(), turn.nanos());
    writers.heard(draft, turn.nanos());
    quotas.heard(draft.id(), turn.nanos());
  }

  private void askLease(Turn turn, AskLease ask) {
    Optional<Refused> refused =
        LeaseRules.refusal(turn.state().names(), ask, leases.isClosed(ask.fileId()));
    if (refused.isPresent()) {
      turn.send(ask.replyTo(), refused.get());
      return;
    }
    FileEntry file = turn.state().names().file(ask.fileId());
    if (file.isDraft()) {
      draftUsed(turn, file);
    }
    Optional<Refused> noRoom = capacity.refusal(turn, ask, file);
    if (noRoom.isPresent()) {
      turn.send(ask.replyTo(), noRoom.get());
      return;
    }
    if (SnapshotRules.needsCopy(file) && ask.chunk() == file.chunks().size() - 1) {
      copyOnWrite.ask(turn, ask, file);
      return;
    }
    if (ask.chunk() == file.chunks().size()) {
      Optional<Refused> full = room.refusalOfChunk(turn.state(), ask.id());
      if (full.isPresent()) {
        turn.send(ask.replyTo(), Capacity.ofNames(turn.state(), full.get()));
        return;
      }
      Optional<Refused> overQuota = quotas.refusalOfChunk(turn, ask, file);
      if (overQuota.isPresent()) {
        turn.send(ask.replyTo(), overQuota.get());
        return;
      }
      turn.record(new GfsEvent.ChunkAdded(file.id(), turn.state().nextHandle()));
      file = turn.state().names().file(file.id());
    }
    ChunkEntry chunk = turn.state().chunk(file.chunks().get(ask.chunk()));
    NewVersion moving = chunks.moving(chunk.handle());
    if (leases.ask(turn, ask, chunk)) {
      if (moving == null) {
        beginForLease(turn, chunk, file, capacity.fullHolders(ask, chunk, file));
      } else {
        moving.forLease = true;
      }
    }
  }

  private void beginForLease(Turn turn, ChunkEntry chunk, FileEntry file) {
    beginForLease(turn, chunk, file, Set.of());
  }

  private void beginForLease(Turn turn, ChunkEntry chunk, FileEntry file, Set<String> without) {
    if (locations.mayBegin(turn, chunk, file)) {
      chunks.begin(turn, chunk, without, List.of(), true);
    }
  }

  // ---- Chunkservers ----

  private void heartbeat(Turn turn, Heartbeat beat) {
    Server server = servers.heard(beat, turn.nanos());
    if (server == null) {
      turn.send(beat.server(), new Unknown(self, beat.life()));
      return;
    }
    arrivals.heartbeat(server.node());
    turn.send(
        server.address,
        new HeartbeatSeen(
            self,
            server.life,
            beat.sentNanos(),
            leases.extend(turn, beat, server, chunks),
            server.garbage(),
            settings.serverLease().toMillis()));
  }

  private void replicaDone(Turn turn, ReplicaDone done) {
    Server server = servers.get(done.server());
    if (server == null || lengths.done(turn, done)) {
      return;
    }
    if (done.refusal() == null) {
      server.keep(new ReplicaReport(done.handle(), done.version(), done.length(), done.torn()));
    } else if (done.refusal() == Refusal.NOT_FOUND) {
      server.forget(done.handle());
    } else if (done.id() == Garbage.QUESTION) {
      return; // Another look at the chunk would only ask again.
    }
    chunks.done(turn, done);
    copyOnWrite.done(turn, done).ifPresent(ask -> askLease(turn, ask));
    if (chunks.moving(done.handle()) == null) {
      // Small chunks take far less than a tick.
      servers.changed(done.handle());
      copies.look(turn, done.handle());
      copies.goOn(turn);
      retirements.goOn(turn);
      balance.goOn(turn, done.handle());
    }
  }

  private void replicaLost(Turn turn, ReplicaLost lost) {
    ChunkEntry chunk = turn.state().chunk(lost.handle());
    if (chunk != null
        && chunk.settled() == lost.version()
        && chunks.moving(lost.handle()) == null) {
      chunks.begin(turn, chunk, Set.of(lost.server()), List.of(), true);
    }
  }

  // ---- What nobody asks for ----

  public MasterStatus status(Turn turn) {
    Namespace names = turn.state().names();
    Census census = copies.census();
    return new MasterStatus(
        true,
        names.namedFiles(),
        names.folders(),
        turn.state().chunks().size(),
        census.below(),
        chunks.copies(),
        0,
        servers.all().stream().map(server -> status(server, turn.nanos())).toList(),
        census.below() - census.lost(),
        census.lost(),
        census.lostFiles(),
        census.awaitsReports(),
        retirements.progress(turn),
        room.isFull(turn.state()));
  }

  private MasterStatus.ChunkServerStatus status(Server server, long nanos) {
    return new MasterStatus.ChunkServerStatus(
        server.node(),
        server.rack,
        !servers.isSuspected(server, nanos),
        server.replicas(),
        server.usedBytes,
        server.roomForChunks());
  }

  /** Goes on with a snapshot that is under way. */
  public void goOn(Turn turn) {
    snapshots.goOn(turn);
  }

  public void tick(Turn turn) {
    room.tick();
    locations.tick(turn.nanos());
    servers.dropMissing(turn.nanos()).forEach(registrations::dropped);
    registrations.tick(turn);
    chunks.tick(turn);
    lengths.tick(turn);
    copyOnWrite.tick(turn);
    writers.tick(turn);
    quotas.tick(turn);
    revocations.tick(turn, (request, untilNanos) -> change(turn, request, untilNanos));
    leases.tick(turn);
    for (Long handle : leases.wanted()) {
      ChunkEntry chunk = turn.state().chunk(handle);
      if (chunk != null && chunks.moving(handle) == null && !leases.isClosed(chunk.fileId())) {
        beginForLease(turn, chunk, turn.state().names().file(chunk.fileId()));
      }
    }
    for (long handle : servers.takeChanged(ChunkSweep.PART)) {
      copies.look(turn, handle);
      garbage.look(turn, handle);
    }
    copies.tick(turn);
    retirements.tick(turn);
    balance.tick(turn);
    int before = turn.state().chunks().size();
    packs.tick(turn);
    deletions.tick(turn);
    capacity.tick(turn, turn.state().chunks().size() < before);
    garbage.tick(turn);
  }
}
