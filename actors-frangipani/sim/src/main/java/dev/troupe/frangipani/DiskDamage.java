package dev.troupe.frangipani;

import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What happens to the disks of one node. It is always the same node: a write is on two. */
final class DiskDamage {
  private final FrangipaniWorld world;
  private final Sim sim;
  private final String node;
  private boolean replaced;
  private boolean mapLost;

  DiskDamage(FrangipaniWorld world) {
    this.world = world;
    sim = world.sim;
    node = "n" + sim.random().nextInt(1, 5);
    sim.always(
        "a damaged block never takes the place of a good one",
        () ->
            world.disks.values().stream().anyMatch(disk -> disk.wasGivenDamage)
                ? Optional.of("a server was told to store a block without its bytes")
                : Optional.empty());
  }

  void strike() {
    if (!world.disks.containsKey(node)) {
      return;
    }
    switch (sim.random().nextInt(12)) {
      case 0 -> loseRecentMap();
      case 1 -> spoilUnacknowledgedWrites();
      default -> spoilSlots(3);
    }
  }

  private void spoilSlots(int oneIn) {
    world.disks.get(node).spoil(version -> sim.random().nextInt(oneIn) == 0);
    world.watch.count("bad sectors");
  }

  /** The server comes back as a replica, with writes that only it has and that it cannot read. */
  private void spoilUnacknowledgedWrites() {
    List<String> others = world.disks.keySet().stream().filter(name -> !name.equals(node)).toList();
    others.forEach(other -> sim.network().cutOneWay(node, other));
    sim.schedule(
        Duration.ofMillis(60),
        () -> {
          sim.node(node).crash();
          spoilSlots(1);
          others.forEach(other -> sim.network().join(node, other));
          sim.node(node).restart();
        });
  }

  /** The server is back before anybody misses it. An operator moves a refused folder away. */
  private void loseRecentMap() {
    if (mapLost) {
      return;
    }
    mapLost = true;
    SimulatedDisk disk = world.disks.get(node);
    sim.node(node).crash();
    disk.loseCommits(sim.random().nextInt(1, SimulatedDisk.REMEMBERED), sim.random().nextBoolean());
    disk.whenRefused =
        () ->
            sim.schedule(
                Duration.ofMillis(200),
                () -> {
                  if (disk.equals(world.disks.get(node))) {
                    world.emptyFolder(node);
                    world.watch.count("folders refused");
                  }
                });
    sim.node(node).restart();
  }

  /** Once in a run. */
  void replace() {
    if (!replaced) {
      replaced = true;
      world.replaceDisk(node);
      world.watch.count("disks lost");
    }
  }
}
