package dev.troupe.gfs;

import dev.troupe.gfs.SimulatedDisk.Health;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimFiles;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * What befalls files behind the chunkservers' backs: bits that rot, bad sectors, files that are cut
 * or gone, a disk that is out of reach for a moment, or lost as a whole, one of two disks that
 * fails. Of each chunk at least one good replica is spared.
 */
final class ReplicaDamage {

  private static final Duration GIVEN_UP = Duration.ofSeconds(5);

  private final GfsWorld world;
  private long shortened;
  private long damaged;
  private long lostDisks;
  private long slowDisks;
  private long outages;
  private long failedDisks;

  ReplicaDamage(GfsWorld world) {
    this.world = world;
  }

  /** One of them, drawn. */
  void strike() {
    RandomGenerator random = world.sim.random();
    SimNode victim = world.sim.node(any(world.servers(), random));
    int kind = random.nextInt(12);
    if (kind == 0) {
      loseDisk(victim, Duration.ofMillis(random.nextLong(50, 2_000)));
    } else if (kind == 1) {
      slowDown(victim, random);
    } else if (kind == 2) {
      outage(victim, random);
    } else if (kind < 5) {
      failOneDisk(random);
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

  /** For a moment or for longer than its chunkserver waits; then it is back, or a new one is. */
  private void failOneDisk(RandomGenerator random) {
    SimNode victim = world.sim.node(any(SimChunkServers.WITH_TWO_DISKS, random));
    SimulatedDisk disk = any(world.chunkServers.disks(victim.name()), random);
    Health health = random.nextInt(3) == 0 ? Health.READ_ONLY : Health.DEAD;
    boolean forGood = health == Health.DEAD && random.nextBoolean();
    Duration lasting = Duration.ofMillis(random.nextLong(2_500));
    if (fail(victim, disk, health, forGood)) {
      world.sim.schedule(lasting, () -> disk.health = Health.GOOD);
    }
  }

  private boolean fail(SimNode victim, SimulatedDisk disk, Health health, boolean forGood) {
    SimFiles files = victim.files();
    List<Long> handles = FoundReplica.handles(files, disk.prefix);
    if (disk.health != Health.GOOD || !handles.stream().allMatch(h -> isElsewhere(victim, h))) {
      world.sim.trace("NO DISK FAILS NOW");
      return false;
    }
    world.sim.trace(
        health + (forGood ? " FOR GOOD: " : ": ") + disk.name() + " of " + victim.name());
    failedDisks++;
    disk.health = health;
    if (forGood) {
      files.list().stream().filter(disk::has).forEach(files::lose);
    }
    return true;
  }

  /** A disk dies, and replicas rot, while nobody reads or writes. All must be mended. */
  void strikeAtRest(Audit audit) {
    RandomGenerator random = world.sim.random();
    String server = any(SimChunkServers.WITH_TWO_DISKS, random);
    SimulatedDisk disk = any(world.chunkServers.disks(server), random);
    boolean died =
        world.isSwitchedOn(server) && fail(world.sim.node(server), disk, Health.DEAD, true);
    world.servers().forEach(victim -> damage(world.sim.node(victim), random));
    if (died) {
      world.sim.runUntil(Rule.OTHER_DISKS, () -> servesWithout(server, disk), GIVEN_UP);
    }
    audit.awaitReplicas();
  }

  private boolean servesWithout(String server, SimulatedDisk disk) {
    ChunkServerStatus status = world.chunkServers.status(server);
    return status.state().equals("serving")
        && status.disks().stream().allMatch(it -> it.failed() == it.folder().equals(disk.name()));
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

  void damage(SimNode victim, RandomGenerator random) {
    SimFiles files = victim.files();
    List<Long> handles = FoundReplica.handles(files);
    if (handles.isEmpty()) {
      return;
    }
    long handle = any(handles, random);
    String disk = FoundReplica.disk(files, handle);
    String data = disk + FoundReplica.data(handle);
    String log = disk + FoundReplica.log(handle);
    byte[] bytes = files.durable(data);
    byte[] sums = files.durable(log);
    boolean whole = bytes != null && sums != null && sums.length > 0;
    if (whole && !(files.exists(data) && files.exists(log))) {
      // A deletion that is not durable yet has left nothing to damage.
      world.watch.reach(RareCase.DAMAGE_MEETS_A_DELETION);
      whole = false;
    }
    FailingFolder folder = world.folder(victim.name());
    // Rot could turn the bit of a bad sector back, and the replica would pass for a good one.
    boolean spoilt = folder.hasBadSector(data) || folder.hasBadSector(log);
    if (!whole || spoilt || !isElsewhere(victim, handle)) {
      world.sim.trace("NO DAMAGE NOW");
      return;
    }
    damaged++;
    // From outside, a lost file that the journal would give back looks like a good one.
    int kind = random.nextInt(FoundReplica.isInJournal(files, handle) ? 2 : 0, 8);
    String where = " of " + data + " on " + victim.name();
    if (kind == 0) {
      world.sim.trace("LOST: all" + where);
      files.lose(data);
    } else if (kind == 1) {
      world.sim.trace("LOST: the checksums" + where);
      files.lose(log);
    } else if (kind == 2) {
      world.sim.trace("BIT ROT in the checksums" + where);
      folder.rot(log, random.nextInt(sums.length));
    } else if (kind > 4 && FoundReplica.of(files, handle).intact()) {
      boolean inLog = kind == 5 || bytes.length == 0;
      world.sim.trace("BAD SECTOR" + (inLog ? " in the checksums" : "") + where);
      folder.spoil(inLog ? log : data, random.nextInt(inLog ? sums.length : bytes.length));
    } else if (bytes.length > 0) {
      world.sim.trace("BIT ROT" + where);
      folder.rot(data, random.nextInt(bytes.length));
    }
  }

  /** Whether another node has a good replica, one of the highest version that there is. */
  private boolean isElsewhere(SimNode victim, long handle) {
    return isOnOneOf(server -> !server.equals(victim.name()), handle);
  }

  private boolean isOnOneOf(Predicate<String> servers, long handle) {
    return isOnOneOf(servers, handle, 0);
  }

  private boolean isOnOneOf(Predicate<String> servers, long handle, long minVersion) {
    long highest = minVersion;
    long elsewhere = 0;
    for (String server : world.servers()) {
      FoundReplica replica = FoundReplica.of(world.sim.node(server).files(), handle);
      if (replica != null) {
        highest = Math.max(highest, replica.version());
        if (replica.intact() && servers.test(server)) {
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
    shortenLogs(world.sim.node(any(world.servers(), world.sim.random())));
  }

  void shortenLogs(SimNode victim) {
    RandomGenerator random = world.sim.random();
    victim.crash();
    for (long handle : FoundReplica.handles(victim.files())) {
      // The crash may have left a hole in the log, which hides its version until the replay.
      FoundReplica atStart = FoundReplica.replayed(victim.files(), handle);
      long replayed = atStart == null ? 0 : atStart.version();
      if (isOnOneOf(
          server -> !server.equals(victim.name()) && hasAllDisks(server), handle, replayed)) {
        world.sim.trace("LOST: the end of " + FoundReplica.log(handle) + " on " + victim.name());
        shortened++;
        long seen = FoundReplica.of(victim.files(), handle).version();
        if (replayed > seen) {
          world.watch.reach(RareCase.VERSION_HIDDEN_BY_A_HOLE);
        }
        world.watch.shortened(victim.name(), handle, Math.max(seen, replayed));
        FoundReplica.shortenLog(victim.files(), handle, random.nextInt(1, 4));
      } else if (isOnOneOf(server -> !server.equals(victim.name()) && disksWork(server), handle)) {
        world.watch.reach(RareCase.OTHER_REPLICA_ON_A_DISK_NOT_TAKEN_BACK);
      } else if (isElsewhere(victim, handle)) {
        world.watch.reach(RareCase.OTHER_REPLICA_ON_A_DEAD_DISK);
      }
    }
    victim.restart();
  }

  /** A disk that works again counts only when its chunkserver has taken it back. */
  private boolean hasAllDisks(String server) {
    ChunkServerStatus status = world.chunkServers.status(server);
    return status.disks().stream().noneMatch(disk -> disk.failed()) && disksWork(server);
  }

  private boolean disksWork(String server) {
    return world.chunkServers.disks(server).stream().allMatch(disk -> disk.health == Health.GOOD);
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
        .with("one of two disks failed", failedDisks)
        .with("found by scrubbing", world.chunkServers.scrubbedOut())
        .with("slow disks", slowDisks);
  }
}
