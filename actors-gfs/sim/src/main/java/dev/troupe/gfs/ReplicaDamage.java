package dev.troupe.gfs;

import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimFiles;
import dev.troupe.testkit.sim.SimNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What befalls files behind the chunkservers' backs: bits that rot, bad sectors, files that are cut
 * or gone, a disk that is out of reach for a moment, or lost as a whole. Of each chunk at least one
 * good replica is spared.
 */
final class ReplicaDamage {

  private final GfsWorld world;
  private long shortened;
  private long damaged;
  private long lostDisks;
  private long slowDisks;
  private long outages;

  ReplicaDamage(GfsWorld world) {
    this.world = world;
  }

  /** One of them, drawn. */
  void strike() {
    RandomGenerator random = world.sim.random();
    SimNode victim = world.sim.node(any(world.servers(), random));
    int kind = random.nextInt(10);
    if (kind == 0) {
      loseDisk(victim, Duration.ofMillis(random.nextLong(50, 2_000)));
    } else if (kind == 1) {
      slowDown(victim, random);
    } else if (kind == 2) {
      outage(victim, random);
    } else {
      damage(victim, random);
    }
  }

  private static <T> T any(List<T> all, RandomGenerator random) {
    return all.get(random.nextInt(all.size()));
  }

  private void slowDown(SimNode victim, RandomGenerator random) {
    slowDisks++;
    victim.slowDown(GfsWorld.DISK_DISPATCHER, Duration.ofMillis(random.nextLong(5, 300)));
    world.sim.schedule(
        Duration.ofMillis(random.nextLong(1_000)),
        () -> victim.slowDown(GfsWorld.DISK_DISPATCHER, Duration.ZERO));
  }

  private void outage(SimNode victim, RandomGenerator random) {
    outages++;
    String error = random.nextBoolean() ? FailingFolder.EIO : FailingFolder.EMFILE;
    world.sim.trace("NO FILE CAN BE REACHED on " + victim.name() + ": " + error);
    FailingFolder folder = world.folder(victim.name());
    folder.outage(error);
    world.sim.schedule(Duration.ofMillis(random.nextLong(700)), () -> folder.outage(null));
  }

  private void loseDisk(SimNode victim, Duration away) {
    if (!FoundReplica.handles(victim.files()).stream().allMatch(h -> isElsewhere(victim, h))) {
      world.sim.trace("NO DISK IS LOST NOW");
      return;
    }
    world.sim.trace("DISK LOST " + victim.name());
    lostDisks++;
    victim.crash();
    victim.files().loseAll();
    world.sim.schedule(away, victim::restart);
  }

  private void damage(SimNode victim, RandomGenerator random) {
    SimFiles files = victim.files();
    List<Long> handles = FoundReplica.handles(files);
    if (handles.isEmpty()) {
      return;
    }
    long handle = any(handles, random);
    String data = FoundReplica.data(handle);
    String log = FoundReplica.log(handle);
    byte[] bytes = files.durable(data);
    byte[] sums = files.durable(log);
    boolean whole = bytes != null && sums != null && sums.length > 0;
    FailingFolder folder = world.folder(victim.name());
    // Rot could turn the bit of a bad sector back, and the replica would pass for a good one.
    boolean spoilt = folder.hasBadSector(data) || folder.hasBadSector(log);
    if (!whole || spoilt || !isElsewhere(victim, handle)) {
      world.sim.trace("NO DAMAGE NOW");
      return;
    }
    damaged++;
    int kind = random.nextInt(8);
    String where = " of " + data + " on " + victim.name();
    if (kind == 0) {
      world.sim.trace("LOST: all" + where);
      files.lose(data);
    } else if (kind == 1) {
      world.sim.trace("LOST: the checksums" + where);
      files.lose(log);
    } else if (kind == 2) {
      world.sim.trace("BIT ROT in the checksums" + where);
      rot(files, log, random.nextInt(sums.length));
    } else if (kind > 4 && FoundReplica.of(files, handle).intact()) {
      boolean inLog = kind == 5 || bytes.length == 0;
      world.sim.trace("BAD SECTOR" + (inLog ? " in the checksums" : "") + where);
      folder.spoil(inLog ? log : data, random.nextInt(inLog ? sums.length : bytes.length));
    } else if (bytes.length > 0) {
      world.sim.trace("BIT ROT" + where);
      rot(files, data, random.nextInt(bytes.length));
    }
  }

  private static void rot(SimFiles files, String name, int offset) {
    try {
      files.rot(name, offset);
    } catch (IOException gone) {
      throw new UncheckedIOException(gone);
    }
  }

  /** Whether another node has a good replica, one of the highest version that there is. */
  private boolean isElsewhere(SimNode victim, long handle) {
    long highest = 0;
    long elsewhere = 0;
    for (String server : world.servers()) {
      FoundReplica replica = FoundReplica.of(world.sim.node(server).files(), handle);
      if (replica != null) {
        highest = Math.max(highest, replica.version());
        if (replica.intact() && !server.equals(victim.name())) {
          elsewhere = Math.max(elsewhere, replica.version());
        }
      }
    }
    return elsewhere > 0 && elsewhere == highest;
  }

  /**
   * The logs of one chunkserver lose their last records while it is down. Only another replica can
   * tell that from a crash, so this is for a time when the other chunkservers answer.
   */
  void shortenLogs() {
    RandomGenerator random = world.sim.random();
    SimNode victim = world.sim.node(any(world.servers(), random));
    victim.crash();
    for (long handle : FoundReplica.handles(victim.files())) {
      if (isElsewhere(victim, handle)) {
        world.sim.trace("LOST: the end of " + FoundReplica.log(handle) + " on " + victim.name());
        shortened++;
        long version = FoundReplica.of(victim.files(), handle).version();
        world.watch.shortened(victim.name(), handle, version);
        FoundReplica.shortenLog(victim.files(), handle, random.nextInt(1, 4));
      }
    }
    victim.restart();
  }

  Counts exercised() {
    return Counts.NONE
        .with("files damaged", damaged)
        .with(
            "bad sectors read",
            world.servers().stream().mapToLong(server -> world.folder(server).badReads()).sum())
        .with("disks out of reach", outages)
        .with("logs shortened", shortened)
        .with("disks lost", lostDisks)
        .with("slow disks", slowDisks);
  }
}
