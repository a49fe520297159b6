package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Bytes;
import dev.troupe.gfs.GfsMessage.Read;
import dev.troupe.gfs.disk.StoredReplica;

/** Answers those who read a replica: clients, and chunkservers that copy it. */
final class ReplicaReads {

  private final ChunkServerWorld world;

  ReplicaReads(ChunkServerWorld world) {
    this.world = world;
  }

  void read(Read read) {
    Replica replica = world.replicas.get(read.handle());
    if (replica == null || replica.leaving) {
      refuse(read, Refusal.NOT_FOUND, "there is no replica of this chunk");
    } else if (replica.stored() == null) {
      refuse(read, Refusal.NOT_YET, "the replica is being made");
    } else if (replica.version < read.version()) {
      refuse(read, Refusal.STALE, "the replica is of an older version");
    } else if (read.offset() < 0 || read.most() < 0) {
      refuse(read, Refusal.BAD_REQUEST, "offset and number of bytes must be at least 0");
    } else {
      read(read, replica.disk, replica.stored());
    }
  }

  private void read(Read read, ChunkDisk disk, StoredReplica stored) {
    int most = Math.min(read.most(), GfsLimits.PIECE);
    // Whole blocks are read, whatever is asked for.
    long bytes = most == 0 ? 0 : most + 2L * GfsLimits.BLOCK;
    if (!world.budget.take(bytes)) {
      refuse(read, Refusal.BUSY, "too much is being read and written");
      return;
    }
    boolean torn = stored.isTorn();
    disk.run(
        () -> stored.read(read.offset(), most),
        (found, failure) -> {
          world.budget.give(bytes);
          if (failure != null) {
            refuse(read, ChunkServerWorld.refusal(failure), failure.getMessage());
          } else if (!world.mayServe()) {
            refuse(read, Refusal.NOT_YET, "the master has not been heard of");
          } else {
            world.counters.reads++;
            world.counters.readBytes += found.bytes().length;
            world.send(read.replyTo(), new Bytes(read.id(), found.bytes(), found.length(), torn));
          }
        });
  }

  private void refuse(Read read, Refusal why, String text) {
    world.refuse(read.replyTo(), read.id(), why, text);
  }
}
