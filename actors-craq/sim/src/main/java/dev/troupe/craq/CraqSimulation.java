package dev.troupe.craq;

import dev.troupe.craq.chain.Host;
import dev.troupe.net.sim.TwoPaths;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.JournalStalls;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.Simulation;
import dev.troupe.testkit.sim.UsualFaults;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.annotation.InternalApi;

/**
 * Whole runs of four chains on five nodes, each decided by a seed. In odd seeds a node first loses
 * its disk. Multiples of 3 flush all keys once, multiples of 4 read only at the tails, multiples of
 * 5 have chains of two, and multiples of 7 evict.
 *
 * <p>The history must be linearizable, and no actor may fail unless its disk does. After the faults
 * the chains become whole, all copies are equal, and only members keep items.
 *
 * @param replay as {@link SimSettings#withReplayHint} takes it
 */
@InternalApi
public record CraqSimulation(String replay, Optional<Consumer<String>> trace)
    implements Simulation<CountedReport> {
  /** Virtual time in which things go wrong. */
  public static final Duration FAULTS = Duration.ofSeconds(8);

  private static final Duration CALLS_EVERY = Duration.ofMillis(10);

  public CraqSimulation(String replay) {
    this(replay, Optional.empty());
  }

  @Override
  public CraqSimulation tracedTo(Consumer<String> listener) {
    return new CraqSimulation(replay, Optional.of(listener));
  }

  @Override
  public CountedReport run(long seed) {
    boolean evicts = seed % 7 == 0;
    String settings =
        CraqWorld.SMALL
            + JournalStalls.SMALL_STASH
            + (evicts ? "troupe { craq.evict = on, disk.max-bytes.craq = 3000 }\n" : "")
            + "troupe.craq { reads = %s, copies = %s }"
                .formatted(seed % 4 == 0 ? "tail" : "any", seed % 5 == 0 ? 2 : 3);
    try (CraqWorld world = new CraqWorld(seed, replay, 5, settings)) {
      Sim sim = world.sim;
      trace.ifPresent(sim::traceTo);
      Load load = new Load(world, evicts);
      world.awaitSettled();
      load.fill();
      Cancellable clients = sim.events("load", CALLS_EVERY, load::step);
      sim.runFor(Duration.ofMillis(300));
      if (seed % 2 != 0) {
        world.replaceDisk(anyServer(world));
        sim.runFor(Duration.ofMillis(500)); // until then the manager takes it for a copy
      }
      if (seed % 3 == 0) {
        sim.schedule(Duration.ofMillis(sim.random().nextLong(FAULTS.toMillis())), load::flushAll);
      }
      withFaults(world);
      clients.cancel();
      withoutFaults(world, load);
      load.judge();
      return CountedReport.of(sim, load.calls, load.answered, "load"::equals, world.counts());
    }
  }

  private static void withFaults(CraqWorld world) {
    Sim sim = world.sim;
    UsualFaults faults = UsualFaults.begin(sim);
    TwoPaths paths = TwoPaths.begin(sim);
    JournalStalls stalls =
        new JournalStalls(
                sim, List.of(CraqWorld.MANAGER), List.of(Host.MANAGER), JournalStalls.SMALL_FLOOD)
            .begin();
    Cancellable operator = sim.events("operator", Duration.ofSeconds(2), () -> operate(world));
    sim.runFor(FAULTS);
    operator.cancel();
    faults.stop();
    paths.stop();
    stalls.stop();
    world.awaitSettled();
  }

  private static void operate(CraqWorld world) {
    String node = anyServer(world);
    boolean drain = world.sim.random().nextInt(3) > 0;
    world.sim.trace((drain ? "DRAIN " : "UNDRAIN ") + node);
    var unused = world.on(CraqWorld.MANAGER, craq -> drain ? craq.drain(node) : craq.undrain(node));
  }

  private static String anyServer(CraqWorld world) {
    return world.servers.get(world.sim.random().nextInt(world.servers.size()));
  }

  private static void withoutFaults(CraqWorld world, Load load) {
    Sim sim = world.sim;
    sim.runFor(Duration.ofMillis(2_100)); // the last calls with faults end
    world.awaitSettled();
    int unanswered = load.calls - load.answered;
    Cancellable clients = sim.every(CALLS_EVERY, load::step);
    sim.runFor(Duration.ofMillis(300));
    clients.cancel();
    load.readAll();
    sim.runUntil(
        "every call is answered without faults",
        () -> load.calls - load.answered == unanswered,
        Duration.ofSeconds(3));
    sim.runUntil(
        "all members have the same items",
        () -> IntStream.range(0, 4).allMatch(chain -> hasEqualCopies(world, chain)),
        Duration.ofSeconds(3));
    sim.runUntil(
        "only members keep items",
        () -> IntStream.range(0, 4).allMatch(chain -> hasNoOtherCopy(world, chain)),
        Duration.ofSeconds(3));
  }

  private static boolean hasNoOtherCopy(CraqWorld world, int chain) {
    return world.servers.stream()
        .allMatch(node -> world.chain(chain).has(node) || world.store(node).items(chain).isEmpty());
  }

  private static boolean hasEqualCopies(CraqWorld world, int chain) {
    return world.chain(chain).members().stream()
            .map(member -> world.store(member.node()).items(chain))
            .distinct()
            .count()
        == 1;
  }
}
