package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.ReplicaSpace;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** The master's record of one chunkserver, from its reports and heartbeats. */
public final class Server {

  /** How often a chunkserver is told of the same garbage; it may miss a message. */
  private static final int GARBAGE_TOLD = 3;

  /** How much garbage fits into one message, with space to spare. */
  private static final int GARBAGE_AT_ONCE = 1_000;

  /** The heartbeats for which a {@link ReplicaSpace} holds; the next one may be lost. */
  private static final int SPACE_HOLDS = 2;

  private static final class Garbage {
    final ReplicaReport replica;
    int told;

    Garbage(ReplicaReport replica) {
      this.replica = replica;
    }
  }

  public final Address address;
  public final long incarnation;
  public final String rack;

  /** By its last full report, replicas that it keeps and that the journal has never had. */
  public int unknownReplicas;

  private final ReplicaTable table;
  private final int number;
  private int replicas;
  private boolean dropped;

  private final TreeMap<Long, Garbage> garbage = new TreeMap<>();

  /** Null while it has space for plenty of replicas. */
  private ReplicaSpace replicaSpace;

  private int beatsSinceSpace;

  /** Whether it has told of all its replicas. Until then none of them counts. */
  boolean registered;

  /** The last of this incarnation's registrations that the master has asked for to its end. */
  int round;

  /** Whether a heartbeat has told its free space. Until then it gets no new chunk. */
  public boolean hasReported;

  /** Whether its only heartbeat has told of no space: it may have come before the disk's answer. */
  public boolean measuring;

  /** What new chunks may take; 0 before its first heartbeat. */
  public long freeBytes;

  public long usedBytes;
  public boolean draining;

  /** Replicas that fail their checksums. */
  Set<Long> damaged = Set.of();

  /** When it registered. */
  public long sinceNanos;

  /** When it was heard of last, and answered: it may serve reads for the server lease from then. */
  long heardNanos;

  /** Whether the cluster's failure detector takes it for dead. */
  boolean unreachable;

  /** Chunks that were placed here since its last heartbeat, which does not count them yet. */
  public int placed;

  /** Copies that it reads or writes, and replicas that it verifies while no client waits. */
  int copies;

  Server(Address address, long incarnation, String rack, ReplicaTable table) {
    this.address = address;
    this.incarnation = incarnation;
    this.rack = rack;
    this.table = table;
    this.number = table.enter(this);
  }

  public String node() {
    return address.node();
  }

  /** How many replicas it has. */
  public int replicas() {
    return replicas;
  }

  /** Null if it has none. */
  ReplicaReport replica(long handle) {
    return dropped ? null : table.get(number, handle);
  }

  /** The part of its space that replicas take, from 0 to 1. */
  double fullness() {
    return usedBytes / Math.max(1.0, (double) usedBytes + freeBytes);
  }

  void heard(ReplicaSpace space) {
    replicaSpace = space;
    beatsSinceSpace = 0;
  }

  /** Whether its heap and inodes allow one more replica. */
  public boolean takesReplicas() {
    return replicaSpace == null || replicaSpace.free() > 0;
  }

  /** Whether its heap or inodes are nearly used up, even when it has deleted its garbage. */
  boolean isShortOfReplicas() {
    return replicaSpace != null
        && GfsLimits.isShort(replicas, (long) replicaSpace.free() + garbage.size());
  }

  /** Only for one that takes no replicas. */
  String whyNoReplicas() {
    return node() + " takes no more replicas, since " + replicaSpace.limit();
  }

  /** The bytes left for new chunks' replicas. */
  public long spaceForChunks() {
    return takesReplicas() ? freeBytes : 0;
  }

  /** The master forgets it, with its replicas. */
  void drop() {
    if (!dropped) {
      dropped = true;
      registered = false;
      table.drop(number);
    }
  }

  /**
   * @param changed is told the handles of replicas that the master did not know, or not as damaged
   */
  void heard(GfsMessage.Heartbeat beat, long nanos, LongConsumer changed) {
    heardNanos = nanos;
    unreachable = false;
    measuring = !hasReported && beat.freeBytes() == 0;
    hasReported = true;
    freeBytes = beat.freeBytes();
    usedBytes = beat.usedBytes();
    draining = beat.draining();
    if (replicaSpace != null && ++beatsSinceSpace > SPACE_HOLDS) {
      replicaSpace = null;
    }
    beat.damaged().stream().filter(handle -> !damaged.contains(handle)).forEach(changed::accept);
    damaged = Set.copyOf(beat.damaged());
    // Of one whose version is lost nobody has told at the registration.
    beat.damaged().forEach(this::addUnknown);
    // An answer that was lost leaves a replica unknown here. It counts as stale until the order to
    // delete it brings its version.
    for (long handle : beat.held()) {
      if (!garbage.containsKey(handle) && addUnknown(handle)) {
        changed.accept(handle);
      }
    }
    placed = 0;
  }

  private boolean addUnknown(long handle) {
    boolean unknown = replica(handle) == null;
    if (unknown) {
      put(new ReplicaReport(handle, 0, 0));
    }
    return unknown;
  }

  private void put(ReplicaReport replica) {
    if (!dropped && table.put(number, replica)) {
      replicas++;
    }
  }

  /** It has no such replica. Returns what the master took it to have, or null. */
  public ReplicaReport forget(long handle) {
    ReplicaReport replica = dropped ? null : table.remove(number, handle);
    if (replica != null) {
      replicas--;
    }
    return replica;
  }

  /** Somebody else has found its replica damaged; its heartbeats will say so, too. */
  void foundDamaged(long handle) {
    Set<Long> more = new HashSet<>(damaged);
    more.add(handle);
    damaged = Set.copyOf(more);
  }

  boolean isDamaged(long handle) {
    return !damaged.isEmpty() && damaged.contains(handle);
  }

  /** Whether its replica has every byte that was acknowledged, and can be read. */
  boolean hasGood(ChunkEntry chunk) {
    ReplicaReport replica = replica(chunk.handle());
    return replica != null
        && replica.version() >= chunk.leastGood()
        && !damaged.contains(chunk.handle());
  }

  /** Whether its replica is damaged, but not stale. */
  boolean hasDamaged(ChunkEntry chunk) {
    ReplicaReport replica = replica(chunk.handle());
    return replica != null
        && damaged.contains(chunk.handle())
        && chunk.settled() <= replica.version();
  }

  /** Has it told to delete this replica; forgets it at once. */
  void discard(long handle) {
    ReplicaReport replica = forget(handle);
    if (replica != null) {
      garbage.put(handle, new Garbage(replica));
    }
  }

  public boolean hasGarbage() {
    return !garbage.isEmpty();
  }

  /** What it is to delete, for the answer to a heartbeat. */
  public List<ReplicaReport> garbage() {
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
  public void keep(ReplicaReport replica) {
    garbage.remove(replica.handle());
    put(replica);
  }
}
