package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage.ReplicaSpace;
import java.util.Locale;

/** Bounds the number of a chunkserver's replicas, each of which takes heap and inodes. */
final class ReplicaLimits {
  private final World world;
  private final ReplicaCopies copies;

  ReplicaLimits(World world, ReplicaCopies copies) {
    this.world = world;
    this.copies = copies;
  }

  /** The disk for a new replica; null if there is no space for it. */
  ChunkDisk choose(long handle, long bytes) {
    return freeInHeap() > 0 ? world.disks.choose(handle, bytes) : null;
  }

  /** How many more replicas it takes. */
  int free() {
    return Math.min(freeInHeap(), world.disks.freeReplicas());
  }

  /** A chunkserver with plenty of space says nothing. */
  void tellIfShort() {
    if (GfsLimits.isShort(world.replicas.size(), free())) {
      world.send(
          world.master, new ReplicaSpace(world.self.node(), world.incarnation, free(), limit()));
    }
  }

  /** Why no new replica comes here. */
  String whyNoSpace() {
    return world.draining ? "the node is about to go" : free() == 0 ? limit() : World.FULL;
  }

  private int freeInHeap() {
    int max = world.settings.storage().maxReplicas();
    return Math.max(0, max - world.replicas.size() - copies.count());
  }

  private String limit() {
    return freeInHeap() > world.disks.freeReplicas()
        ? "its disk is short of inodes"
        : String.format(
            Locale.ROOT,
            "its heap is for %,d replicas; see troupe.gfs.chunkserver.max-replicas",
            world.settings.storage().maxReplicas());
  }
}
