package dev.troupe.vmft;

import dev.troupe.net.sim.TwoPaths;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.JournalStalls;
import dev.troupe.testkit.sim.LinkProfile;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.testkit.sim.Simulation;
import dev.troupe.testkit.sim.UsualFaults;
import dev.troupe.vmft.protocol.Guest.Phase;
import dev.troupe.vmft.protocol.Host;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.annotation.InternalApi;

/**
 * Whole runs of one guest on three nodes, each decided by a seed. Even seeds have the usual faults
 * and an operator. Odd ones have bad links, and faults that are aimed at the copies. In multiples
 * of 3 the log's buffer is small, and in multiples of 8 silent gateways are soon given up.
 *
 * @param replay as {@link SimSettings#withReplayHint} takes it
 */
@InternalApi
public record VmSimulation(String replay, Optional<Consumer<String>> trace)
    implements Simulation<CountedReport> {
  /** Virtual time in which things go wrong. */
  public static final Duration FAULTS = Duration.ofSeconds(5);

  private static final LinkProfile LINKS =
      LinkProfile.between(Duration.ofNanos(200_000), Duration.ofMillis(5))
          .withDrop(0.01)
          .withDuplicate(0.03)
          .withReorder(0.02);

  public VmSimulation(String replay) {
    this(replay, Optional.empty());
  }

  @Override
  public VmSimulation tracedTo(Consumer<String> listener) {
    return new VmSimulation(replay, Optional.of(listener));
  }

  @Override
  public CountedReport run(long seed) {
    return run(seed, true);
  }

  /** A seed that has found something without stalls of the journal is replayed without them. */
  CountedReport run(long seed, boolean withStalls) {
    String settings =
        (withStalls ? JournalStalls.SMALL_STASH : "")
            + (seed % 3 == 0 ? "troupe.vm.max-log-bytes = 8 KiB\n" : "")
            + (seed % 8 == 0 ? "troupe.vm.gateway.timeout = 600ms" : "");
    try (VmWorld world = new VmWorld(seed, replay, settings)) {
      Sim sim = world.sim;
      trace.ifPresent(sim::traceTo);
      world.runGuest();
      Load load = new Load(world);
      Cases cases = new Cases(world);
      Cancellable clients = sim.events("load", Duration.ofMillis(15), load::step);
      sim.every(Duration.ofMillis(200), () -> startIfLost(world));
      JournalStalls stalls =
          new JournalStalls(
              sim, List.of(VmWorld.ARBITER), List.of(Host.ARBITER), JournalStalls.SMALL_FLOOD);
      if (withStalls) {
        stalls.begin();
        sim.schedule(FAULTS, stalls::stop);
      }
      if (seed % 2 == 0) {
        withUsualFaults(world, cases);
      } else {
        withCases(world, cases);
      }
      sim.runFor(Duration.ofMillis(500)); // until orderly stops have begun
      // The start of a lost guest is refused while its nodes are away, and startIfLost repeats it.
      world.call(VmWorld.ARBITER, it -> it.start(VmWorld.GUEST).handle((done, refusal) -> true));
      sim.runUntil("all nodes come back", () -> areAllBack(world), VmWorld.LIMIT);
      world.awaitProtected();
      clients.cancel();
      load.finish();
      requireSoundCheckpoints(world);
      if (seed % 2 != 0 && world.guest().course().boot() == 1) {
        world.require(load.broken() == 0, "no connection breaks", load.broken());
      }
      return CountedReport.of(sim, load.asked(), load.answered(), "load"::equals, world.counts());
    }
  }

  private static void requireSoundCheckpoints(VmWorld world) {
    for (String node : VmWorld.HOSTS) {
      List<String> files = world.sim.node(node).files().list();
      world.require(
          files.stream().noneMatch(file -> file.endsWith(".damaged")),
          "a checkpoint holds one state of the guest",
          files);
    }
  }

  private static boolean areAllBack(VmWorld world) {
    return VmWorld.HOSTS.stream().allMatch(it -> world.sim.node(it).isUp() && !world.isLeaving(it));
  }

  private static void startIfLost(VmWorld world) {
    if (world.guest().is(Phase.LOST)) {
      start(world);
    }
  }

  private static void withCases(VmWorld world, Cases cases) {
    world.sim.network().usual(LINKS);
    Cancellable strikes = world.sim.events("case", Duration.ofMillis(700), cases::strike);
    world.sim.runFor(FAULTS);
    strikes.cancel();
    cases.stop();
  }

  private static void withUsualFaults(VmWorld world, Cases cases) {
    Sim sim = world.sim;
    UsualFaults faults = UsualFaults.begin(sim);
    TwoPaths paths = TwoPaths.begin(sim);
    Cancellable operator =
        sim.events("operator", Duration.ofMillis(1_200), () -> operate(world, cases));
    sim.runFor(FAULTS);
    operator.cancel();
    faults.stop();
    paths.stop();
    sim.runFor(Duration.ofSeconds(2)); // late orders arrive
  }

  private static void operate(VmWorld world, Cases cases) {
    RandomGenerator random = world.sim.random();
    Duration lasting = Duration.ofMillis(random.nextInt(1, 500));
    switch (random.nextInt(3)) {
      case 0 -> cases.move();
      case 1 -> world.stopInOrder(world.primary(), lasting);
      default -> {
        world.sim.trace("STOP AND START");
        var unused =
            world
                .on(VmWorld.ARBITER, it -> it.stop(VmWorld.GUEST))
                .thenRun(() -> world.sim.schedule(lasting, () -> start(world)));
      }
    }
  }

  private static void start(VmWorld world) {
    var unused = world.on(VmWorld.ARBITER, it -> it.start(VmWorld.GUEST));
  }
}
