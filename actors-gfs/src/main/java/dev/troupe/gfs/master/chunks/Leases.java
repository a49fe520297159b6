package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.Leased;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.FileRules;
import dev.troupe.gfs.master.metadata.SnapshotRules;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Tracks each chunk's lease (§3.1), and the clients that wait for one. */
public final class Leases {

  private final GfsSettings settings;
  private final Servers servers;
  private final Locations locations;
  private final LeaseWaiters waiting;
  private final Seals seals;
  private final TreeMap<Long, HeldLease> held = new TreeMap<>();

  /** Files whose chunks get no lease, by id. */
  private final TreeSet<Long> closed = new TreeSet<>();

  public Leases(GfsSettings settings, Servers servers, Locations locations) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
    this.waiting = new LeaseWaiters(settings);
    this.seals = new Seals(settings, servers, locations);
  }

  /** Which close files too, for a snapshot. */
  public Seals seals() {
    return seals;
  }

  /** Null if nobody has it. */
  public HeldLease of(long handle) {
    return held.get(handle);
  }

  /** Whether somebody writes to the chunk. */
  boolean isInUse(ChunkEntry chunk, FileEntry file, long nanos) {
    HeldLease lease = held.get(chunk.handle());
    return lease != null && file.isOpen() && LeaseRules.isInUse(lease, settings, nanos);
  }

  /** No chunk of this file gets a lease, or keeps it for longer, until the file is opened again. */
  public void close(long fileId) {
    closed.add(fileId);
  }

  public void open(long fileId) {
    closed.remove(fileId);
  }

  public boolean isClosed(long fileId) {
    return closed.contains(fileId) || seals.isClosed(fileId);
  }

  /**
   * Answers a client, now or when there is a new lease.
   *
   * @return whether a new version is needed for that
   */
  public boolean ask(Turn turn, AskLease ask, ChunkEntry chunk) {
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
  void granted(Turn turn, NewVersion version, Address primary) {
    HeldLease lease =
        new HeldLease(
            version.version(),
            version.length(),
            primary,
            version.addresses(),
            turn.nanos() + settings.lease().toNanos());
    held.put(version.handle(), lease);
    ChunkEntry chunk = turn.state().chunk(version.handle());
    for (AskLease ask : waiting.take(version.handle())) {
      answer(turn, ask, chunk, lease);
    }
  }

  private static void answer(Turn turn, AskLease ask, ChunkEntry chunk, HeldLease lease) {
    Optional<Refused> gone = FileRules.isGone(turn.state().names(), ask);
    if (gone.isPresent()) {
      turn.send(ask.replyTo(), gone.get());
      return;
    }
    FileEntry file = turn.state().names().file(ask.fileId());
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
  public List<Long> extend(Turn turn, Heartbeat beat, Server server, Versions chunks) {
    List<Long> extended = new ArrayList<>();
    long end = turn.nanos() + settings.lease().toNanos();
    for (Long handle : beat.leases()) {
      HeldLease lease = held.get(handle);
      ChunkEntry chunk = turn.state().chunk(handle);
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

  private boolean mayGrow(Turn turn, ChunkEntry chunk) {
    return turn.state().names().file(chunk.fileId()).isOpen() && !isClosed(chunk.fileId());
  }

  /** Ends leases whose time is over, and waiting that takes too long. */
  public void tick(Turn turn) {
    held.values().removeIf(lease -> lease.isOver(turn.nanos()));
    seals.tick(turn);
    for (AskLease ask : waiting.late(turn.nanos())) {
      turn.send(ask.replyTo(), whyNot(turn, ask));
    }
  }

  private Refused whyNot(Turn turn, AskLease ask) {
    Optional<Refused> gone = FileRules.isGone(turn.state().names(), ask);
    if (gone.isPresent()) {
      return gone.get();
    }
    FileEntry file = turn.state().names().file(ask.fileId());
    if (ask.chunk() >= file.chunks().size()) {
      return new Refused(ask.id(), Refusal.NOT_FOUND, "the file was published without the chunk");
    }
    if (servers.all().stream().allMatch(server -> servers.isSuspected(server, turn.nanos()))) {
      return new Refused(ask.id(), Refusal.NOT_YET, "no chunkserver answers");
    }
    ChunkEntry chunk = turn.state().chunk(file.chunks().get(ask.chunk()));
    if (locations.isLost(turn, chunk)) {
      // A writer goes on asking until its time limit: it has records that a holder may yet take.
      String text = RefusalTexts.lost(chunk.index(), turn.state().holders().of(chunk));
      return new Refused(ask.id(), Refusal.NOT_YET, text);
    }
    if (chunk.isNew() && locations.staying(turn).isEmpty()) {
      return new Refused(ask.id(), Refusal.NO_ROOM, "all chunkservers retire");
    }
    if (!locations.mayBegin(turn, chunk, file)) {
      return new Refused(ask.id(), Refusal.NOT_YET, "not all chunkservers have registered yet");
    }
    return chunk.isNew()
        ? new Refused(ask.id(), Refusal.NO_ROOM, servers.whyNoSpace())
        : new Refused(ask.id(), Refusal.NOT_YET, "no chunkserver that has the chunk answers");
  }

  /** Chunks that somebody wants to write to and cannot yet, by handle. */
  public List<Long> wanted() {
    return waiting.chunks();
  }
}
