package dev.troupe.gfs;

import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** What one chunkserver has told the master of itself. */
final class MasterServer {

  /** How often a chunkserver is told of the same garbage; it may miss a message. */
  private static final int GARBAGE_TOLD = 3;

  /** How much garbage fits into one message, with room to spare. */
  private static final int GARBAGE_AT_ONCE = 1_000;

  private static final class Garbage {
    final ReplicaReport replica;
    int told;

    Garbage(ReplicaReport replica) {
      this.replica = replica;
    }
  }

  final Address address;
  final long life;
  final String rack;

  /** What it holds, by handle. */
  final TreeMap<Long, ReplicaReport> replicas = new TreeMap<>();

  private final TreeMap<Long, Garbage> garbage = new TreeMap<>();

  /** Whether a heartbeat has told its free space. Until then it gets no new chunk. */
  boolean hasReported;

  /** What new chunks may take; 0 before its first heartbeat. */
  long freeBytes;

  long usedBytes;
  boolean draining;

  /** Replicas that fail their checksums. */
  Set<Long> damaged = Set.of();

  /** When it registered. */
  final long sinceNanos;

  /** When it was heard of last, and answered: it may serve reads for the server lease from then. */
  long heardNanos;

  /** Whether the cluster's failure detector takes it for dead. */
  boolean unreachable;

  /** Chunks that were placed here since its last heartbeat, which does not count them yet. */
  int placed;

  MasterServer(Address address, long life, String rack, long nanos) {
    this.address = address;
    this.life = life;
    this.rack = rack;
    this.sinceNanos = nanos;
    this.heardNanos = nanos;
  }

  String node() {
    return address.node();
  }

  void heard(GfsMessage.Heartbeat beat, long nanos) {
    heardNanos = nanos;
    unreachable = false;
    hasReported = true;
    freeBytes = beat.freeBytes();
    usedBytes = beat.usedBytes();
    draining = beat.draining();
    damaged = Set.copyOf(beat.damaged());
    // Of one whose version is lost nobody has told at the registration.
    damaged.forEach(handle -> replicas.putIfAbsent(handle, new ReplicaReport(handle, 0, 0)));
    // An answer that was lost leaves a replica unknown here. It counts as stale until the order to
    // delete it brings its version.
    for (long handle : beat.held()) {
      if (!garbage.containsKey(handle)) {
        replicas.putIfAbsent(handle, new ReplicaReport(handle, 0, 0));
      }
    }
    placed = 0;
  }

  /** Somebody else has found its replica damaged; its heartbeats will say so, too. */
  void foundDamaged(long handle) {
    Set<Long> more = new HashSet<>(damaged);
    more.add(handle);
    damaged = Set.copyOf(more);
  }

  /** Whether its replica has every byte that was acknowledged, and can be read. */
  boolean hasGood(MasterChunk chunk) {
    ReplicaReport replica = replicas.get(chunk.handle());
    return replica != null
        && replica.version() >= chunk.settled()
        && !damaged.contains(chunk.handle());
  }

  /** Whether its replica is damaged, but not stale. */
  boolean hasDamaged(MasterChunk chunk) {
    ReplicaReport replica = replicas.get(chunk.handle());
    return replica != null
        && damaged.contains(chunk.handle())
        && chunk.settled() <= replica.version();
  }

  /** Has it told to delete this replica; forgets it at once. */
  void discard(long handle) {
    ReplicaReport replica = replicas.remove(handle);
    if (replica != null) {
      garbage.put(handle, new Garbage(replica));
    }
  }

  /** What it is to delete, for the answer to a heartbeat. */
  List<ReplicaReport> garbage() {
    List<ReplicaReport> told = new ArrayList<>();
    for (var all = garbage.values().iterator(); all.hasNext() && told.size() < GARBAGE_AT_ONCE; ) {
      Garbage next = all.next();
      told.add(next.replica);
      if (++next.told == GARBAGE_TOLD) {
        all.remove();
      }
    }
    return told;
  }

  /** A replica is (again) to stay. Versions only grow, so a report of a lower one is late. */
  void keep(ReplicaReport replica) {
    garbage.remove(replica.handle());
    replicas.merge(
        replica.handle(),
        replica,
        (known, told) -> told.version() < known.version() ? known : told);
  }
}
