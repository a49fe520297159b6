package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.disk.ChunkFiles;
import dev.troupe.gfs.disk.StoredReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The disks of a chunkserver. One that fails for {@code disk-timeout} is given up, and the master
 * repairs its replicas; but never the last one, since a chunkserver that falls silent instead has
 * more time to come back.
 */
final class ChunkDisks {

  /** Heartbeats between two attempts to open a failed disk. */
  private static final int REOPEN = 10;

  private static final Logger LOG = LoggerFactory.getLogger(ChunkDisks.class);

  private final World world;
  private final ReplicaDuplicates duplicates;
  private final List<ChunkDisk> disks = new ArrayList<>();
  private long beats;

  /**
   * @param folders by their names
   */
  ChunkDisks(World world, Map<String, ChunkFiles> folders) {
    this.world = world;
    this.duplicates = new ReplicaDuplicates(world);
    folders.forEach(
        (name, files) -> disks.add(new ChunkDisk(world, name, files, folders.size() > 1)));
  }

  List<ChunkDisk> serving() {
    return disks.stream().filter(ChunkDisk::isServing).toList();
  }

  boolean allServe() {
    return disks.stream().allMatch(ChunkDisk::isServing);
  }

  boolean areIdle() {
    return disks.stream().allMatch(ChunkDisk::isIdle);
  }

  /**
   * Opens those that do not serve.
   *
   * @param then runs after each attempt
   */
  void open(Runnable then) {
    // A thread that still hangs in the old store could write to the files of the new one.
    disks.replaceAll(old -> old.state == ChunkDisk.State.FAILED && old.isIdle() ? old.anew() : old);
    for (ChunkDisk disk : disks) {
      if (disk.state == ChunkDisk.State.CLOSED && disk.isIdle()) {
        disk.open(
            found -> {
              if (found != null) {
                opened(disk, found);
              }
              then.run();
            });
      }
    }
  }

  private void opened(ChunkDisk disk, List<StoredReplica> found) {
    found.forEach(stored -> duplicates.offer(new Replica(world, disk, stored)));
    if (world.opened) {
      LOG.info("The disk {} serves again, with {} replicas", disk.name, found.size());
      world.mustRegister = true;
    }
  }

  /** Looks after all disks; once for each heartbeat. */
  void measure() {
    List<ChunkDisk> serving = serving();
    serving.forEach(ChunkDisk::measure);
    world.folderUnreadable = serving.stream().allMatch(ChunkDisk::isUnreadable);
    long timeout = world.settings.storage().diskTimeout().dividedBy(world.settings.heartbeat());
    if (serving.stream().anyMatch(disk -> disk.badBeats() == 0)) {
      serving.stream().filter(disk -> disk.badBeats() > timeout).forEach(this::giveUp);
    }
    serving().forEach(duplicates::check);
    if (++beats % REOPEN == 0) {
      open(() -> {});
    }
  }

  /**
   * A registration only adds to what an incarnation has told, so the master must see a new
   * incarnation.
   */
  private void giveUp(ChunkDisk disk) {
    int before = world.replicas.size();
    disk.giveUp();
    world.replicas.values().forEach(replica -> replica.endVersion("a disk of the node has failed"));
    world.replicas.values().removeIf(replica -> replica.disk == disk);
    world.beginNewIncarnation();
    LOG.error(
        "The disk {} is given up with its {} replicas, which the master makes anew: {}",
        disk.name,
        before - world.replicas.size(),
        disk.status().failure());
  }

  /**
   * The disk for a new replica; null if none has space. Each gets its share by its free bytes
   * (smooth weighted round robin), so all are busy and all fill up at the same time.
   */
  ChunkDisk choose(long handle, long bytes) {
    ChunkDisk chosen = null;
    long total = 0;
    for (ChunkDisk disk : disks) {
      if (disk.free() >= Math.max(1, bytes)
          && disk.freeReplicas() > 0
          && !disk.duplicates.containsKey(handle)) {
        disk.credit += disk.free();
        total += disk.free();
        chosen = chosen == null || disk.credit > chosen.credit ? disk : chosen;
      }
    }
    if (chosen != null) {
      chosen.credit -= total;
    }
    return chosen;
  }

  /** The disk for a replica that may overdraw it; null if none can have it. */
  ChunkDisk chooseAmongFull(long handle) {
    List<ChunkDisk> able =
        serving().stream()
            .filter(disk -> disk.freeReplicas() > 0 && !disk.duplicates.containsKey(handle))
            .toList();
    return able.isEmpty() ? null : able.get(Math.floorMod(handle, able.size()));
  }

  /** What new bytes may take. */
  long free() {
    return disks.stream().mapToLong(ChunkDisk::free).sum();
  }

  /** For how many more replicas they have inodes. Without bytes, inodes are not the limit. */
  int freeReplicas() {
    return (int)
        disks.stream()
            .filter(disk -> disk.free() > 0)
            .mapToLong(disk -> Math.min(Integer.MAX_VALUE, disk.freeReplicas()))
            .reduce((sum, more) -> Math.min(Integer.MAX_VALUE, sum + more))
            .orElse(Integer.MAX_VALUE);
  }

  /** Of all replicas. */
  long usedBytes() {
    return serving().stream().mapToLong(disk -> disk.usedBytes).sum();
  }

  List<ChunkServerStatus.Disk> status() {
    return disks.stream().map(ChunkDisk::status).toList();
  }
}
