package dev.troupe.frangipani;

import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.LinkProfile;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.testkit.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.annotation.InternalApi;

/**
 * Plays the calls of mounted folders: three kernels with their caches, on one server. Two of them
 * crash, freeze or are cut off beyond their lease, and in each fourth seed the server restarts.
 *
 * <p>A reply leaves its workstation under the call's locks. So the replies' order is the order of
 * the operations, and the judges need no search.
 *
 * @param replay as {@link SimSettings#withReplayHint} takes it
 */
@InternalApi
public record VfsSimulation(String replay, Optional<Consumer<String>> trace)
    implements Simulation<CountedReport> {
  private static final Duration LOAD = Duration.ofMillis(2600);
  private static final SimSettings SETTINGS =
      SimSettings.defaults()
          .withMaxMessageBytes(2 << 20)
          .withNodeConfig(
              """
    troupe.frangipani {
      petal { partitions = 2, least-copies = 1, heartbeat = 80 ms, kept-free = 8 MiB }
      lock { lease = 800 ms, tick = 40 ms }
      workstation { time-limit = 4 s, close-behind = 150 ms }
    }
    """);

  public VfsSimulation(String replay) {
    this(replay, Optional.empty());
  }

  @Override
  public VfsSimulation tracedTo(Consumer<String> listener) {
    return new VfsSimulation(replay, Optional.of(listener));
  }

  @Override
  public CountedReport run(long seed) {
    try (FrangipaniWorld world =
        new FrangipaniWorld(seed, SETTINGS.withReplayHint(replay), usual -> usual, List.of("n1"))) {
      Sim sim = world.sim;
      trace.ifPresent(sim::traceTo);
      sim.network()
          .usual(
              LinkProfile.between(Duration.ofNanos(50_000), Duration.ofNanos(400_000))
                  .withDuplicate(0.03));
      List<SimKernel> kernels =
          FrangipaniWorld.WORKSTATIONS.stream().map(name -> new SimKernel(world, name)).toList();
      NameLoad names = new NameLoad(world, kernels);
      LockLoad locks = new LockLoad(world, kernels);
      MappingLoad mappings = new MappingLoad(world, kernels);
      world.await("w1", FrangipaniClient::sync);
      List<Cancellable> events =
          List.of(
              sim.events("loadNames", Duration.ofMillis(4), names::step),
              sim.events("loadLocks", Duration.ofMillis(6), locks::step),
              sim.events("loadMappings", Duration.ofMillis(6), mappings::step),
              sim.events(
                  "strike",
                  Duration.ofMillis(sim.random().nextLong(900, 1250)),
                  () -> strike(world, kernels, locks, mappings)));
      sim.runFor(LOAD);
      events.forEach(Cancellable::cancel);
      sim.runUntil(
          "each call ends",
          () -> kernels.stream().allMatch(kernel -> kernel.pending == 0 && !kernel.doomed),
          FrangipaniWorld.LIMIT);
      locks.finish();
      List<Finding> found = world.await("w3", fs -> new Fsck(fs, blocks -> {}).check()).found();
      if (!found.isEmpty()) {
        throw sim.failure("fsck finds nothing", found.toString());
      }
      return CountedReport.of(
          sim,
          kernels.stream().mapToInt(kernel -> kernel.calls).sum(),
          kernels.stream().mapToInt(kernel -> kernel.answered).sum(),
          group -> group.startsWith("load"),
          world.watch.counts());
    }
  }

  /** The victim's names are synced first, so that the judge knows which ones survive. */
  private static void strike(
      FrangipaniWorld world, List<SimKernel> kernels, LockLoad locks, MappingLoad mappings) {
    SimKernel victim = kernels.get(world.sim.random().nextInt(kernels.size()));
    if (!victim.doomed) {
      victim.doomed = true;
      afterSync(
          world,
          victim,
          () -> {
            locks.onFault(victim);
            mappings.onFault(victim);
            harm(world.sim, victim);
          });
    }
  }

  private static void afterSync(FrangipaniWorld world, SimKernel victim, Runnable then) {
    Duration pause = Duration.ofMillis(20);
    Runnable again = () -> afterSync(world, victim, then);
    if (victim.changing > 0) {
      world.sim.schedule(pause, again);
    } else {
      world
          .on(victim.name, FrangipaniClient::sync)
          .whenComplete(
              (done, failure) -> world.sim.schedule(pause, failure == null ? then : again));
    }
  }

  private static void harm(Sim sim, SimKernel victim) {
    SimNode node = sim.node(victim.name);
    Duration lasting = Duration.ofMillis(sim.random().nextLong(500, 1300));
    switch (sim.random().nextInt(3)) {
      case 0 -> {
        node.crash();
        victim.reboot();
        sim.schedule(lasting.dividedBy(8), node::restart);
      }
      case 1 -> {
        node.pause();
        sim.schedule(lasting, node::resume);
      }
      default -> {
        sim.network().cut(victim.name, "n1");
        sim.schedule(lasting, () -> sim.network().join(victim.name, "n1"));
      }
    }
    if (sim.seed() % 4 == 0) {
      sim.node("n1").crash();
      sim.node("n1").restart();
    }
    sim.schedule(lasting.plusMillis(100), () -> victim.doomed = false);
  }
}
