package dev.troupe.zookeeper;

import dev.troupe.testkit.sim.SimDisk;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.Cancellable;

/** Faults of members that outlast a session's timeout, which those of the nemesis do not. */
final class LongFaults {
  private static final String APPLYING = "troupe.raft.apply-dispatcher";

  private final ZooKeeperWorld world;
  private final Cancellable strikes;
  private long busyUntil;

  LongFaults(ZooKeeperWorld world) {
    this.world = world;
    this.strikes = world.sim.events("long", Duration.ofMillis(1_100), this::strike);
  }

  private void strike() {
    SimNode victim = world.sim.anyNode();
    if (world.now() < busyUntil) {
      lag(victim);
      return;
    }
    long lasting = world.between(1_000, 5_000);
    busyUntil = world.now() + lasting;
    if (world.disksStall && world.oneIn(2)) {
      world.sim.nodes().stream().filter(node -> node != victim).forEach(n -> stall(n, lasting));
      return;
    }
    switch (world.below(world.faultMix == ZooKeeperWorld.FaultMix.STORM ? 8 : 10)) {
      case 0 -> last(victim::pause, lasting, victim::resume);
      case 1 -> last(victim::crash, lasting, victim::restart);
      case 2 -> world.members.forEach(member -> isolate(member, lasting));
      case 3 -> victim.pauseMidway(world.below(30), Duration.ofNanos(lasting));
      case 4 -> clog(victim.name(), lasting / 2);
      case 8, 9 -> freezeAll(lasting);
      default -> isolate(victim.name(), lasting);
    }
  }

  /** As on one stalled host: the leader may stay, so that only log time shows the outage. */
  private void freezeAll(long lasting) {
    world.sim.nodes().forEach(node -> last(node::pause, lasting, node::resume));
  }

  /** The member goes on answering heartbeats, but takes no entry, or only after a long time. */
  private void stall(SimNode node, long lasting) {
    SimDisk disk = node.disk();
    Duration sync = Duration.ofNanos(world.between(300, 2_500));
    last(world.oneIn(2) ? () -> disk.full(true) : () -> disk.slow(sync, sync), lasting, disk::heal);
  }

  /** Its state machine falls behind its log. */
  private void lag(SimNode victim) {
    last(
        () -> victim.slowDown(APPLYING, Duration.ofNanos(world.between(5, 120))),
        world.between(300, 2_000),
        () -> victim.slowDown(APPLYING, Duration.ZERO));
  }

  /** Its clients still reach it. */
  private void isolate(String member, long lasting) {
    for (String other : othersThan(member)) {
      last(
          () -> world.sim.network().cut(member, other),
          lasting,
          () -> world.sim.network().join(member, other));
    }
  }

  /** What it proposes arrives when its clients have gone elsewhere. */
  private void clog(String member, long lasting) {
    for (String other : othersThan(member)) {
      last(
          () -> world.sim.network().clog(member, other),
          lasting,
          () -> world.sim.network().unclog(member, other));
    }
  }

  private List<String> othersThan(String member) {
    return world.members.stream().filter(other -> !other.equals(member)).toList();
  }

  private void last(Runnable fault, long nanos, Runnable end) {
    fault.run();
    world.after(nanos, end);
  }

  void stop() {
    strikes.cancel();
    world.sim.heal();
  }
}
