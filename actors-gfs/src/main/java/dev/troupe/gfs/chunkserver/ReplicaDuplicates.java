package dev.troupe.gfs.chunkserver;

import java.util.Comparator;
import java.util.List;

/**
 * Two disks have a replica of the same chunk where one was away while the chunk was copied to the
 * other. The better replica serves, and the other one is deleted.
 */
final class ReplicaDuplicates {

  /** Of each disk with each heartbeat. */
  private static final int AT_ONCE = 100;

  /** So often a duplicate whose version cannot be read is read again; it may be the better one. */
  private static final int REREADS = 100;

  private static final Comparator<Replica> WORTH =
      Comparator.<Replica>comparingLong(replica -> replica.version)
          .thenComparing(replica -> !replica.isDamaged())
          .thenComparingLong(Replica::tail);

  private final World world;

  ReplicaDuplicates(World world) {
    this.world = world;
  }

  /** Takes a replica that was found on a disk. */
  void offer(Replica found) {
    Replica known = world.replicas.get(found.handle);
    if (!isBetter(found, known)) {
      found.disk.duplicates.put(found.handle, found);
      return;
    }
    if (known != null) {
      known.endVersion("another disk has a better replica");
      known.disk.duplicates.put(known.handle, known);
    }
    world.replicas.put(found.handle, found);
    world.watchDamage(found);
  }

  private static boolean isBetter(Replica found, Replica known) {
    return known == null || WORTH.compare(found, known) > 0;
  }

  /** Goes on with some duplicates of a disk. */
  void check(ChunkDisk disk) {
    List<Replica> some = disk.duplicates.values().stream().limit(AT_ONCE).toList();
    some.stream().filter(Replica::isIdle).forEach(this::check);
  }

  private void check(Replica duplicate) {
    ChunkDisk disk = duplicate.disk;
    if (duplicate.stored() == null) {
      disk.duplicates.remove(duplicate.handle);
    } else if (!duplicate.leaving && isBetter(duplicate, world.replicas.get(duplicate.handle))) {
      disk.duplicates.remove(duplicate.handle);
      offer(duplicate);
      world.mustRegister = true;
    } else if (duplicate.version == 0 && duplicate.isUnreadable() && duplicate.rereads < REREADS) {
      duplicate.rereads++;
      duplicate.change(
          disk.store::readAgain, refusal -> duplicate.version = duplicate.stored().version());
    } else {
      duplicate.delete(refusal -> {});
    }
  }
}
