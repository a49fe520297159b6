package dev.troupe.frangipani;

import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Faults at the moments that chance alone seldom hits, and changes of Petal's servers. */
final class AimedFaults {
  private final FrangipaniWorld world;
  private final Sim sim;
  private final DiskDamage damage;

  /** A strike may be due at the very moment of the stop, and would then hit the quiet end. */
  private boolean stopped;

  AimedFaults(FrangipaniWorld world, DiskDamage damage) {
    this.damage = damage;
    this.world = world;
    sim = world.sim;
  }

  void strike() {
    if (stopped) {
      return;
    }
    Duration lasting = Duration.ofMillis(sim.random().nextLong(900, 2000));
    switch (sim.random().nextInt(10)) {
      case 0, 1 ->
          amidWriteBack(
              node -> {
                sim.node(node).crash();
                sim.schedule(lasting.dividedBy(8), sim.node(node)::restart);
              });
      case 2, 3 -> amidWriteBack(node -> holdBack(node, lasting));
      case 4, 5 ->
          cutOff(Set.of(world.watch.lockNode(), "w" + sim.random().nextInt(1, 4)), lasting);
      case 6 -> amidWriteBack(node -> freeze(node, lasting));
      case 7 -> freeze("w" + sim.random().nextInt(1, 4), lasting);
      default -> changeServers();
    }
  }

  /** Strikes the workstation that sends one of the next writes. */
  private void amidWriteBack(Consumer<String> fault) {
    AtomicInteger writes = new AtomicInteger(sim.random().nextInt(1, 12));
    world.filter =
        (from, message) -> {
          if (message instanceof PetalMessage.Request request
              && request.access() instanceof Write
              && writes.decrementAndGet() == 0) {
            sim.schedule(Duration.ZERO, () -> fault.accept(from));
            return false;
          }
          return true;
        };
  }

  /** Beyond its lease, and now and then once more while it reclaims. */
  private void freeze(String workstation, Duration lasting) {
    SimNode node = sim.node(workstation);
    node.pause();
    sim.schedule(lasting, node::resume);
    if (sim.random().nextInt(3) == 0) {
      Duration again = lasting.plusMillis(sim.random().nextLong(5, 90));
      sim.schedule(again, node::pause);
      sim.schedule(again.plusSeconds(1), node::resume);
    }
  }

  /** Its writes arrive when its lease is over. */
  private void holdBack(String workstation, Duration lasting) {
    for (String server : world.disks.keySet()) {
      sim.network().clog(workstation, server);
      sim.schedule(lasting, () -> sim.network().unclog(workstation, server));
    }
  }

  /** A workstation stays with a lock server and a primary that the others replace. */
  private void cutOff(Set<String> side, Duration lasting) {
    for (SimNode one : sim.nodes()) {
      for (SimNode other : sim.nodes()) {
        if (side.contains(one.name()) && !side.contains(other.name())) {
          sim.network().cut(one.name(), other.name());
          sim.schedule(lasting, () -> sim.network().join(one.name(), other.name()));
        }
      }
    }
  }

  private void changeServers() {
    if (!world.disks.containsKey("n4")) {
      world.addServer("n4");
      world.watch.count("servers added");
    } else {
      damage.replace();
    }
  }

  void stop() {
    stopped = true;
    world.filter = (from, message) -> true;
  }
}
