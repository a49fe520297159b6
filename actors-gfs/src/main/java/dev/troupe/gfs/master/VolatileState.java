package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.NodeReachable;
import dev.troupe.gfs.GfsMessage.Register;
import dev.troupe.gfs.GfsMessage.RenewDraft;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.ReplicaLost;
import dev.troupe.gfs.GfsMessage.Report;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.master.chunks.Balancer;
import dev.troupe.gfs.master.chunks.ChunkSweep;
import dev.troupe.gfs.master.chunks.Copies;
import dev.troupe.gfs.master.chunks.ExpectedServers;
import dev.troupe.gfs.master.chunks.Garbage;
import dev.troupe.gfs.master.chunks.Leases;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.Numbering;
import dev.troupe.gfs.master.chunks.Registrations;
import dev.troupe.gfs.master.chunks.Retirements;
import dev.troupe.gfs.master.chunks.Server;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.chunks.UnderReplicatedChunks;
import dev.troupe.gfs.master.chunks.Versions;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.Reads;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.master.packs.Packs;
import dev.troupe.gfs.master.quotas.Quotas;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.gfs.protocol.OnBehalf;
import dev.troupe.gfs.protocol.OperatorMessage;
import dev.troupe.gfs.protocol.OperatorMessage.AskRetirement;
import dev.troupe.net.Address;
import dev.troupe.net.audit.Audit;
import java.util.random.RandomGenerator;

/**
 * All that a crash makes the master forget: who the chunkservers are, what they have, and who holds
 * leases (§2.6.2). It hands each message to the part for its conversation: {@link LeaseRequests}
 * for a write, {@link NamespaceChanges} for a change of names, {@link RequestRouter} for a lookup,
 * and {@link ChunkServerMessages}.
 */
public final class VolatileState {

  private final GfsSettings settings;
  private final Servers servers;
  private final ExpectedServers expectedServers;
  private final Locations locations;
  private final Registrations registrations;
  private final Numbering numbering;
  private final Versions chunks;
  private final CommittedLengths lengths;
  private final Copies copies;
  private final Balancer balance;
  private final Retirements retirements;
  private final Garbage garbage;
  private final Revocations revocations;
  private final HeapCapacity space;
  private final Deletions deletions;
  private final Capacity capacity;
  private final Writers writers;
  private final CopyOnWrite copyOnWrite;
  private final Snapshots snapshots;
  private final Packs packs;
  private final Quotas quotas;
  private final RequestRouter router;
  private final NamespaceChanges changes;
  private final LeaseRequests leaseRequests;
  private final ChunkServerMessages chunkServers;

  /**
   * @param self where chunkservers answer
   * @param sinceNanos when this incarnation of the master began
   */
  public VolatileState(
      GfsSettings settings,
      Peers peers,
      Address self,
      RandomGenerator random,
      Audit audit,
      long sinceNanos) {
    this.settings = settings;
    this.servers = new Servers(settings);
    this.expectedServers = new ExpectedServers(settings);
    this.locations = new Locations(settings, servers, expectedServers, sinceNanos);
    Leases leases = new Leases(settings, servers, locations);
    this.registrations = new Registrations(settings, servers, locations, leases, self);
    this.numbering = new Numbering(servers, random);
    this.chunks = new Versions(settings, servers, locations, leases, numbering, self, random);
    this.lengths = new CommittedLengths(settings, servers, locations, chunks, self, random);
    this.copies = new Copies(settings, servers, locations, leases, chunks, random);
    this.balance = new Balancer(settings, servers, locations, chunks, copies, sinceNanos);
    this.retirements = new Retirements(settings, servers, locations, leases, chunks);
    this.garbage = new Garbage(settings, servers, chunks, self);
    this.revocations = new Revocations(settings, servers, locations, leases, chunks, sinceNanos);
    this.quotas = new Quotas(settings);
    this.snapshots = new Snapshots(settings, quotas);
    this.packs = new Packs(settings);
    this.space = new HeapCapacity(settings, peers);
    this.capacity = new Capacity(settings, servers, locations);
    this.deletions = new Deletions(settings, servers, locations, garbage, space, sinceNanos);
    this.writers = new Writers(settings, sinceNanos);
    this.copyOnWrite = new CopyOnWrite(settings, servers, locations, self, random);
    this.router =
        new RequestRouter(
            settings,
            servers,
            locations,
            capacity,
            quotas,
            packs,
            new ObjectRequests(settings, servers, locations),
            new OperatorRequests(servers, locations, balance));
    this.changes =
        new NamespaceChanges(
            router,
            servers,
            leases,
            chunks,
            revocations,
            writers,
            snapshots,
            retirements,
            space,
            capacity,
            quotas,
            new MasterAudit(audit));
    this.leaseRequests =
        new LeaseRequests(
            locations,
            leases,
            chunks,
            copyOnWrite,
            writers,
            deletions,
            packs,
            space,
            capacity,
            quotas);
    this.chunkServers =
        new ChunkServerMessages(
            settings,
            self,
            servers,
            expectedServers,
            leases,
            leaseRequests,
            chunks,
            lengths,
            copyOnWrite,
            copies,
            balance,
            retirements);
  }

  public void take(Turn turn, GfsMessage.ToMaster message) {
    if (message instanceof MasterRequest request) {
      request(turn, request);
    } else if (message instanceof Heartbeat beat) {
      chunkServers.heartbeat(turn, beat);
    } else if (message instanceof GfsMessage.ReplicaSpace left) {
      servers.heard(left);
    } else if (message instanceof Register part) {
      registrations.register(turn, part);
    } else if (message instanceof Report part) {
      registrations.report(turn, part);
    } else if (message instanceof ReplicaDone done) {
      chunkServers.replicaDone(turn, done);
    } else if (message instanceof ReplicaLost lost) {
      chunkServers.replicaLost(turn, lost);
    } else if (message instanceof NodeReachable hint) {
      servers.hint(hint);
      expectedServers.hint(hint, turn.nanos());
    }
  }

  private void request(Turn turn, MasterRequest sent) {
    MasterRequest request = OnBehalf.opened(sent).request();
    if (request instanceof Locate ask && ask.wantsLength() && lengths.ask(turn, ask)) {
      return;
    }
    numbering.prepare(turn, request);
    if (request instanceof AskLease ask) {
      leaseRequests.askLease(turn, ask);
    } else if (request instanceof RenewDraft ask) {
      leaseRequests.renewDraft(turn, ask);
    } else if (request instanceof ObjectMessage.KeepFile ask) {
      ObjectRequests.keep(turn, ask);
    } else if (request instanceof AskRetirement ask) {
      turn.send(ask.replyTo(), retirements.answer(turn, ask));
    } else if (request instanceof AttributeMessage.SetQuota ask) {
      changes.setQuota(turn, ask);
    } else if (Reads.isOne(request) || request instanceof OperatorMessage.OperatorRequest) {
      turn.send(request.replyTo(), router.decideSafely(turn, sent).answer());
    } else {
      changes.change(turn, sent, turn.nanos() + settings.master().requestTimeout().toNanos());
    }
  }

  public MasterStatus status(Turn turn) {
    Namespace names = turn.state().names();
    UnderReplicatedChunks underReplicated = copies.underReplicated();
    return new MasterStatus(
        true,
        names.namedFiles(),
        names.folders(),
        turn.state().chunks().size(),
        underReplicated.below(),
        chunks.copies(),
        0,
        servers.all().stream().map(server -> status(server, turn.nanos())).toList(),
        underReplicated.below() - underReplicated.lost(),
        underReplicated.lost(),
        underReplicated.lostFiles(),
        underReplicated.awaitsReports(),
        retirements.progress(turn),
        space.isFull(turn.state()),
        servers.all().stream().mapToInt(server -> server.unknownReplicas).sum());
  }

  private MasterStatus.ChunkServerStatus status(Server server, long nanos) {
    return new MasterStatus.ChunkServerStatus(
        server.node(),
        server.rack,
        !servers.isSuspected(server, nanos),
        server.replicas(),
        server.usedBytes,
        server.spaceForChunks());
  }

  /** Goes on with a snapshot that is under way. */
  public void goOn(Turn turn) {
    snapshots.goOn(turn);
  }

  public void tick(Turn turn) {
    space.tick();
    locations.tick(turn.nanos());
    servers.dropMissing(turn.nanos()).forEach(registrations::dropped);
    registrations.tick(turn);
    chunks.tick(turn);
    lengths.tick(turn);
    copyOnWrite.tick(turn);
    writers.tick(turn);
    quotas.tick(turn);
    revocations.tick(turn, (request, untilNanos) -> changes.change(turn, request, untilNanos));
    leaseRequests.tick(turn);
    for (long handle : servers.takeChanged(ChunkSweep.PART)) {
      copies.check(turn, handle);
      garbage.check(turn, handle);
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
