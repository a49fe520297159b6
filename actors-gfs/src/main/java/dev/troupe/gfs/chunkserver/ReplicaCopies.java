package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsMessage.Bytes;
import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.Refusal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** The replicas that are being copied from other chunkservers (§4.3). */
final class ReplicaCopies {

  private record Made(long handle, long version) {}

  private static final int MADE_KEPT = 4096;

  final ReplicaLimits limits;
  private final World world;
  private final Set<Made> made = new LinkedHashSet<>();

  /** By handle. */
  private final TreeMap<Long, ReplicaCopy> copies = new TreeMap<>();

  private long lastRequest;

  ReplicaCopies(World world) {
    this.world = world;
    this.limits = new ReplicaLimits(world, this);
  }

  /**
   * Begins a copy, or goes on with it.
   *
   * @param known the replica that is here already; null if there is none
   */
  void begin(CopyReplica order, Replica known) {
    ReplicaCopy copy = copies.get(order.handle());
    if (known != null && known.version > order.version()) {
      refuse(order, Refusal.STALE, "the replica has version " + known.version);
    } else if (known != null && known.version == order.version() && !known.isDamaged()) {
      // The answer was lost; or the copy has just come into its place and is not durable yet.
      known.change(
          stored -> stored, refusal -> ReplicaOrders.done(world, order, known.tail(), refusal, ""));
    } else if (copy != null && copy.version() == order.version()) {
      copy.repeated(order);
    } else if (copy != null && copy.version() > order.version()) {
      refuse(order, Refusal.STALE, "a copy of version " + copy.version() + " is under way");
    } else if (copy != null) {
      copy.giveUp(
          Refusal.STALE,
          "another copy is wanted",
          () -> begin(order, world.replicas.get(order.handle())));
    } else if (mayHaveBeenMade(order, known)) {
      refuse(order, Refusal.STALE, "the replica may have been made and lost since this order");
    } else {
      start(order, known == null ? limits.choose(order.handle(), order.length()) : known.disk);
    }
  }

  /**
   * The order's length is that at which its version began. A second copy would pass for a whole
   * replica, and the next version would cut the others' acknowledged appends off to match it.
   */
  private boolean mayHaveBeenMade(CopyReplica order, Replica known) {
    return (known != null && known.version == order.version())
        || (order.incarnation() != 0 && order.incarnation() != world.incarnation)
        || made.contains(new Made(order.handle(), order.version()));
  }

  void made(ReplicaCopy copy) {
    if (made.add(new Made(copy.handle(), copy.version())) && made.size() > MADE_KEPT) {
      made.remove(made.iterator().next());
    }
  }

  /** A copy replaces an older replica by a rename, so it goes to the same disk. */
  private void start(CopyReplica order, ChunkDisk disk) {
    if (world.draining || disk == null || disk.free() < order.length()) {
      refuse(order, Refusal.NO_ROOM, limits.whyNoSpace());
      return;
    }
    ReplicaCopy begun = new ReplicaCopy(world, this, disk, order);
    copies.put(order.handle(), begun);
    begun.begin();
  }

  private void refuse(CopyReplica order, Refusal why, String text) {
    ReplicaOrders.done(world, order, 0, why, text);
  }

  void ended(ReplicaCopy copy) {
    copies.remove(copy.handle(), copy);
  }

  long nextRequest() {
    return ++lastRequest;
  }

  void bytes(Bytes answer) {
    for (ReplicaCopy copy : all()) {
      copy.bytes(answer);
    }
  }

  void refused(Refused answer) {
    for (ReplicaCopy copy : all()) {
      copy.refused(answer);
    }
  }

  int count() {
    return copies.size();
  }

  boolean needTicks() {
    return !copies.isEmpty();
  }

  void tick() {
    all().forEach(ReplicaCopy::tick);
  }

  /** A few at most: the master bounds their number. */
  private List<ReplicaCopy> all() {
    return new ArrayList<>(copies.values());
  }
}
