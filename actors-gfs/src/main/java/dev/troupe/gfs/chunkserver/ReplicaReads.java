package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage.Bytes;
import dev.troupe.gfs.GfsMessage.BytesToVerify;
import dev.troupe.gfs.GfsMessage.Read;
import dev.troupe.gfs.GfsMessage.ReplicaFile;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.gfs.disk.StoredReplica;
import dev.troupe.gfs.disk.StoredReplica.Found;
import dev.troupe.gfs.disk.Unverified;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.LentBytes;
import java.util.function.Function;

/** Answers those who read a replica: clients, and chunkservers that copy it. */
final class ReplicaReads {

  /** What the disk has given; only one of the three is not null. */
  private record Result(LocalReplica local, Unverified unverified, Found verified) {
    void discard() {
      if (unverified != null && unverified.inFile() != null) {
        unverified.inFile().close();
      }
    }
  }

  private final World world;

  ReplicaReads(World world) {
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
    int max = Math.min(read.most(), GfsLimits.PIECE);
    // Whole blocks are read, whatever is asked for.
    long bytes = max == 0 ? 0 : max + 2L * GfsLimits.BLOCK;
    if (!world.budget.take(bytes)) {
      refuse(read, Refusal.BUSY, "too much is being read and written");
      return;
    }
    boolean torn = stored.isTorn();
    // A reader on this node gets the array that is verified here.
    boolean byReader =
        read.verifies() && max > 0 && !read.replyTo().node().equals(world.self.node());
    disk.run(
        () -> {
          LocalReplica local =
              read.opensFiles() ? stored.forLocalReader(read.offset() + max) : null;
          if (local != null) {
            return new Result(local, null, null);
          }
          Unverified part = byReader ? stored.readUnverified(read.offset(), max) : null;
          return new Result(null, part, part == null ? stored.read(read.offset(), max) : null);
        },
        (result, failure) -> {
          world.budget.give(bytes);
          if (failure != null) {
            refuse(read, World.refusal(failure), failure.getMessage());
          } else if (!world.mayServe()) {
            result.discard();
            refuse(read, Refusal.NOT_YET, "the master has not been heard of");
          } else if (result.local() != null) {
            answer(read, result.local());
          } else if (result.verified() != null) {
            answer(read, result.verified(), torn);
          } else {
            answer(read, result.unverified(), torn);
          }
        });
  }

  private void answer(Read read, LocalReplica local) {
    count(0);
    world.send(
        read.replyTo(), new ReplicaFile(read.id(), local.folder(), local.length(), local.sums()));
  }

  private void answer(Read read, Found found, boolean torn) {
    count(found.bytes().length);
    world.send(read.replyTo(), new Bytes(read.id(), found.bytes(), found.length(), torn));
  }

  private void answer(Read read, Unverified part, boolean torn) {
    count(part.count());
    Function<byte[], KryoMessage> answer =
        bytes ->
            new BytesToVerify(read.id(), part.length(), torn, part.sums(), new LentBytes(bytes));
    if (part.inFile() == null) {
      world.send(read.replyTo(), answer.apply(part.bytes()));
    } else {
      world.network.sendFromFile(read.replyTo(), answer, part.inFile());
    }
  }

  private void count(int bytes) {
    world.counters.reads++;
    world.counters.readBytes += bytes;
  }

  private void refuse(Read read, Refusal why, String text) {
    world.refuse(read.replyTo(), read.id(), why, text);
  }
}
