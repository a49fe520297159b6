package dev.troupe.mapreduce;

import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** What befalls workers' disks behind their backs, and the file system that all share. */
final class WorkerDamage {

  private final MapReduceWorld world;
  private long lostFolders;
  private long damaged;
  private long slowDisks;

  WorkerDamage(MapReduceWorld world) {
    this.world = world;
  }

  /** One of them, drawn. */
  void strike() {
    RandomGenerator random = world.sim.random();
    SimNode victim = world.sim.node(any(world.workers(), random));
    switch (random.nextInt(6)) {
      case 0 -> loseFolder(victim, Duration.ofMillis(random.nextLong(50, 2_000)));
      case 1 -> loseOutputs(victim);
      case 2 -> rot(victim, random);
      case 3 -> slowDown(victim, random);
      default -> shake(random);
    }
  }

  private static <T> T any(List<T> all, RandomGenerator random) {
    return all.get(random.nextInt(all.size()));
  }

  private void loseFolder(SimNode victim, Duration away) {
    world.sim.trace("FOLDER LOST " + victim.name());
    lostFolders++;
    victim.crash();
    MapReduceWorld.delete(world.disk(victim.name()));
    world.sim.schedule(away, victim::restart);
  }

  /** While the worker runs. */
  private void loseOutputs(SimNode victim) {
    world.sim.trace("OUTPUTS LOST " + victim.name());
    lostFolders++;
    MapReduceWorld.inside(world.disk(victim.name()))
        .forEach(job -> MapReduceWorld.delete(job.resolve("outputs")));
  }

  private void rot(SimNode victim, RandomGenerator random) {
    List<Path> outputs = new ArrayList<>();
    for (Path job : MapReduceWorld.inside(world.disk(victim.name()))) {
      for (Path attempt : MapReduceWorld.inside(job.resolve("outputs"))) {
        outputs.add(attempt.resolve("output"));
        outputs.add(attempt.resolve("lengths"));
      }
    }
    if (outputs.isEmpty()) {
      return;
    }
    Path output = any(outputs, random);
    world.sim.trace(
        "BIT ROT in " + output.getParent().getParent().relativize(output) + " of " + victim.name());
    try {
      byte[] bytes = Files.readAllBytes(output);
      if (bytes.length > 0) {
        int at = random.nextInt(bytes.length);
        if (random.nextBoolean()) {
          bytes[at] ^= 4;
        } else {
          Arrays.fill(bytes, at, bytes.length, (byte) 0); // as a loss of power can leave a file
        }
        Files.write(output, bytes);
        damaged++;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void slowDown(SimNode victim, RandomGenerator random) {
    slowDisks++;
    victim.slowDown(MapReduceWorld.DISK_DISPATCHER, Duration.ofMillis(random.nextLong(5, 300)));
    world.sim.schedule(
        Duration.ofMillis(random.nextLong(1_500)),
        () -> victim.slowDown(MapReduceWorld.DISK_DISPATCHER, Duration.ZERO));
  }

  /** The shared file system is slow for a while, and fails often. */
  private void shake(RandomGenerator random) {
    double failing = random.nextInt(6) / 10.0;
    Duration slowest = Duration.ofMillis(random.nextLong(5, 800));
    world.sim.trace("SHARED FILES fail with " + failing + ", take " + slowest);
    world.trouble.begin(slowest, failing);
    world.sim.schedule(Duration.ofMillis(random.nextLong(1_500)), world.trouble::heal);
  }

  Counts exercised() {
    return Counts.NONE
        .with("folders lost", lostFolders)
        .with("map outputs damaged", damaged)
        .with("slow disks", slowDisks)
        .with("failures of the file system", world.trouble.failures());
  }
}
