package dev.troupe.aurora.volume;

import dev.troupe.net.sim.TwoPaths;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.JournalStalls;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.Simulation;
import dev.troupe.testkit.sim.UsualFaults;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.annotation.InternalApi;

/**
 * Whole runs of the volume, each decided by a seed. Beside the usual faults, writers die in commits
 * and in recoveries or are cut off, zones fail, pages rot, and nodes retire. A seed has 3, 4, 3 or
 * 6 nodes by its remainder of 4, and a multiple of 16 has one. In odd seeds a node loses its disk.
 *
 * @param replay as {@link SimSettings#withReplayHint} takes it
 */
@InternalApi
public record AuroraSimulation(String replay, Optional<Consumer<String>> trace)
    implements Simulation<CountedReport> {
  /** Virtual time in which things go wrong. */
  public static final Duration FAULTS = Duration.ofSeconds(6);

  private static final Duration CALLS_EVERY = Duration.ofMillis(20);
  private static final Duration LARGE_EVERY = Duration.ofMillis(250);
  private static final List<Integer> NODES = List.of(3, 4, 3, 6);

  public AuroraSimulation(String replay) {
    this(replay, Optional.empty());
  }

  @Override
  public AuroraSimulation tracedTo(Consumer<String> listener) {
    return new AuroraSimulation(replay, Optional.of(listener));
  }

  @Override
  public CountedReport run(long seed) {
    int nodes = seed % 16 == 0 ? 1 : NODES.get(Math.floorMod(seed, NODES.size()));
    try (VolumeWorld world = new VolumeWorld(seed, replay, nodes, "")) {
      Sim sim = world.sim;
      trace.ifPresent(sim::traceTo);
      ListAppends load = new ListAppends(world);
      world.awaitSettled();
      Cancellable clients = sim.events("load", CALLS_EVERY, load::step);
      ShadowCommits large = new ShadowCommits(world);
      Cancellable largeClient =
          sim.events(
              "load",
              LARGE_EVERY,
              () -> {
                var unused = large.commit(world.writer(), true);
              });
      UsualFaults faults = UsualFaults.begin(sim);
      TwoPaths paths = TwoPaths.begin(sim);
      JournalStalls stalls =
          new JournalStalls(
                  sim,
                  List.of(VolumeWorld.MANAGER),
                  List.of(Host.MANAGER),
                  JournalStalls.SMALL_FLOOD)
              .begin();
      Cancellable aimed = sim.events("mishap", Duration.ofMillis(700), new AimedFaults(world));
      sim.runFor(FAULTS);
      clients.cancel();
      largeClient.cancel();
      aimed.cancel();
      faults.stop();
      paths.stop();
      stalls.stop();
      withoutFaults(world, load);
      load.judge();
      expect(world, large.commit(world.writer(), false));
      large.judge();
      return CountedReport.of(sim, load.calls, load.answered, "load"::equals, world.counts());
    }
  }

  private static void withoutFaults(VolumeWorld world, ListAppends load) {
    world.sim.runFor(AimedFaults.DYING);
    world.carries = sent -> true;
    world.sim.heal();
    world.sim.runFor(Duration.ofMillis(700)); // the manager's last news from the faults grow old
    world.awaitSettled();
    world.awaitMerged();
    List<Long> all = LongStream.range(0, ListAppends.LISTS).boxed().toList();
    expect(world, load.append(world.writer(), all, true));
    expect(world, load.readCurrent(world.writer(), all, false));
    world.nodes.forEach(node -> expect(world, load.read(node, all, true, Duration.ZERO)));
  }

  private static void expect(VolumeWorld world, CompletableFuture<?> call) {
    world.sim.runUntil(
        "each call is answered without faults",
        () -> call.isDone() && !call.isCompletedExceptionally(),
        Duration.ofSeconds(3));
  }
}
