package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.Leased;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Who orders the mutations of which chunk (§3.1), and who waits to hear it. */
final class MasterLeases {

  private final GfsSettings settings;
  private final MasterServers servers;
  private final MasterLocations locations;
  private final MasterWaiting waiting;
  private final MasterSeals seals;
  private final TreeMap<Long, HeldLease> held = new TreeMap<>();

  /** Files whose chunks get no lease, by id. */
  private final TreeSet<Long> closed = new TreeSet<>();

  MasterLeases(GfsSettings settings, MasterServers servers, MasterLocations locations) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
    this.waiting = new MasterWaiting(settings);
    this.seals = new MasterSeals(settings, servers, locations);
  }

  /** Which close files too, for a snapshot. */
  MasterSeals seals() {
    return seals;
  }

  /** Null if nobody has it. */
  HeldLease of(long handle) {
    return held.get(handle);
  }

  /** Whether somebody writes to the chunk. */
  boolean isInUse(MasterChunk chunk, MasterFile file, long nanos) {
    HeldLease lease = held.get(chunk.handle());
    return lease != null && file.isOpen() && LeaseRules.isInUse(lease, settings, nanos);
  }

  /** No chunk of this file gets a lease, or keeps it for longer, until the file is opened again. */
  void close(long fileId) {
    closed.add(fileId);
  }

  void open(long fileId) {
    closed.remove(fileId);
  }

  boolean isClosed(long fileId) {
    return closed.contains(fileId) || seals.isClosed(fileId);
  }

  /**
   * Answers a client, now or when there is a new lease.
   *
   * @return whether a new version is needed for that
   */
  boolean ask(MasterTurn turn, AskLease ask, MasterChunk chunk) {
    HeldLease lease = held.get(chunk.handle());
    if (lease != null
        && LeaseRules.isGood(
            lease, ask.failedVersion(), servers, settings.heartbeat(), turn.nanos())) {
      answer(turn, ask, chunk, lease);
      return false;
    }
    if (waiting.add(chunk.handle(), ask, turn.nanos())) {
      return true;
    }
    turn.send(
        ask.replyTo(), new Refused(ask.id(), Refusal.BUSY, "too many clients wait for leases"));
    return false;
  }

  /** The primary has its lease: those who wait hear of it. */
  void granted(MasterTurn turn, NewVersion version, Address primary) {
    HeldLease lease =
        new HeldLease(
            version.version(),
            version.length(),
            primary,
            version.addresses(),
            turn.nanos() + settings.lease().toNanos());
    held.put(version.handle(), lease);
    MasterChunk chunk = turn.state().chunk(version.handle());
    for (AskLease ask : waiting.take(version.handle())) {
      answer(turn, ask, chunk, lease);
    }
  }

  private static void answer(MasterTurn turn, AskLease ask, MasterChunk chunk, HeldLease lease) {
    Optional<Refused> gone = MasterFileRules.isGone(turn.state().names(), ask);
    if (gone.isPresent()) {
      turn.send(ask.replyTo(), gone.get());
      return;
    }
    MasterFile file = turn.state().names().file(ask.fileId());
    if (!SnapshotRules.mayWrite(file, ask.chunk(), chunk.handle())) {
      turn.send(ask.replyTo(), new Refused(ask.id(), Refusal.NOT_YET, "the chunk has been sealed"));
      return;
    }
    Lease told =
        new Lease(
            chunk.index(),
            chunk.handle(),
            lease.version(),
            lease.length(),
            lease.primary(),
            lease.replicas());
    turn.send(ask.replyTo(), new Leased(ask.id(), told));
  }

  /** Nobody is sent to the primary any more. */
  void end(long handle) {
    held.remove(handle);
  }

  /** A chunkserver that began anew has no leases. */
  void endAllOf(String node) {
    held.values().removeIf(lease -> lease.primary().node().equals(node));
  }

  /**
   * Extends the leases that a primary still needs. One that the former master granted goes on too,
   * so that nobody is disturbed when the master begins anew.
   *
   * @return their handles
   */
  List<Long> extend(MasterTurn turn, Heartbeat beat, MasterServer server, MasterChunks chunks) {
    List<Long> extended = new ArrayList<>();
    long end = turn.nanos() + settings.lease().toNanos();
    for (Long handle : beat.leases()) {
      HeldLease lease = held.get(handle);
      MasterChunk chunk = turn.state().chunk(handle);
      if (chunk == null || chunks.moving(handle) != null || !mayGrow(turn, chunk)) {
        continue;
      }
      if (lease == null && LeaseRules.isOfFormerMaster(chunk, server)) {
        held.put(handle, new HeldLease(chunk.settled(), 0, server.address, List.of(), end));
        extended.add(handle);
      } else if (lease != null && lease.primary().node().equals(server.node())) {
        held.put(handle, lease.extended(end));
        extended.add(handle);
      }
    }
    return extended;
  }

  private boolean mayGrow(MasterTurn turn, MasterChunk chunk) {
    return turn.state().names().file(chunk.fileId()).isOpen() && !isClosed(chunk.fileId());
  }

  /** Ends leases whose time is over, and waiting that takes too long. */
  void tick(MasterTurn turn) {
    held.values().removeIf(lease -> lease.isOver(turn.nanos()));
    seals.tick(turn);
    for (AskLease ask : waiting.late(turn.nanos())) {
      turn.send(ask.replyTo(), whyNot(turn, ask));
    }
  }

  private Refused whyNot(MasterTurn turn, AskLease ask) {
    Optional<Refused> gone = MasterFileRules.isGone(turn.state().names(), ask);
    if (gone.isPresent()) {
      return gone.get();
    }
    MasterFile file = turn.state().names().file(ask.fileId());
    if (ask.chunk() >= file.chunks().size()) {
      return new Refused(ask.id(), Refusal.NOT_FOUND, "the file was published without the chunk");
    }
    if (servers.all().stream().allMatch(server -> servers.isSuspected(server, turn.nanos()))) {
      return new Refused(ask.id(), Refusal.NOT_YET, "no chunkserver answers");
    }
    MasterChunk chunk = turn.state().chunk(file.chunks().get(ask.chunk()));
    if (locations.isLost(turn, chunk)) {
      // A writer goes on asking until its time limit: it has records that a holder may yet take.
      String text = GfsClientRules.lost(chunk.index(), turn.state().holders().of(chunk));
      return new Refused(ask.id(), Refusal.NOT_YET, text);
    }
    if (chunk.isNew() && locations.staying(turn).isEmpty()) {
      return new Refused(ask.id(), Refusal.NO_ROOM, "all chunkservers retire");
    }
    if (!locations.mayBegin(turn, chunk, file)) {
      return new Refused(ask.id(), Refusal.NOT_YET, "not all chunkservers have registered yet");
    }
    return chunk.isNew()
        ? new Refused(ask.id(), Refusal.NO_ROOM, servers.whyNoRoom())
        : new Refused(ask.id(), Refusal.NOT_YET, "no chunkserver that has the chunk answers");
  }

  /** Chunks that somebody wants to write to and cannot yet, by handle. */
  List<Long> wanted() {
    return waiting.chunks();
  }
}
