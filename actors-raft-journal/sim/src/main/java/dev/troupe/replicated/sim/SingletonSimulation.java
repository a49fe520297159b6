package dev.troupe.replicated.sim;

import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.Simulation;
import dev.troupe.testkit.sim.UsualFaults;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;

/**
 * Plays whole runs, each decided by a seed: the real Raft members, journal plugins, hosts, proxies
 * and leases while all goes wrong that can; then quiet, in which every node must be served.
 *
 * <p>Rival incarnations must see prefixes of one history, with every acknowledged write and no
 * refused one. Queries give each event once, in order, and at the same offset on all nodes. A
 * singleton is linearizable, and stores nothing once it is replaced. A lease has one holder at a
 * time, with rising tokens.
 */
public final class SingletonSimulation implements Simulation<CountedReport> {
  /** Virtual time in which things go wrong. */
  public static final Duration FAULTS = Duration.ofSeconds(10);

  private static final Duration PACE = Duration.ofMillis(80);

  private final String replay;
  private final Consumer<String> trace;

  /** {@code replay} is as {@link dev.troupe.testkit.sim.SimSettings#withReplayHint} takes it. */
  public SingletonSimulation(String replay) {
    this(replay, null);
  }

  private SingletonSimulation(String replay, Consumer<String> trace) {
    this.replay = replay;
    this.trace = trace;
  }

  @Override
  public SingletonSimulation tracedTo(Consumer<String> listener) {
    return new SingletonSimulation(replay, listener);
  }

  @Override
  public CountedReport run(long seed) {
    try (GroupWorld world = new GroupWorld(seed, replay)) {
      if (trace != null) {
        world.sim.traceTo(trace);
      }
      play(world);
      Map<String, Long> counts = new TreeMap<>(world.counts().byName());
      int calls = counts.remove("calls").intValue();
      int answers = counts.remove("answers").intValue();
      return CountedReport.of(
          world.sim, calls, answers, group -> group.startsWith("load"), new Counts(counts));
    }
  }

  private static void play(GroupWorld world) {
    Sim sim = world.sim;
    SingletonLoad singleton = new SingletonLoad(world);
    LeaseLoad lease = new LeaseLoad(world);
    JournalLoad kept = new JournalLoad(world, "kept", false);
    JournalLoad cut = new JournalLoad(world, "cut", true);
    StateLoad state = new StateLoad(world);
    SliceLoad slices = new SliceLoad(world);
    world.start(
        (node, system) -> {
          singleton.host(node, system);
          lease.join(node, system);
        });
    List<Cancellable> load =
        List.of(
            sim.events("loadSingleton", PACE, () -> singleton.call(sim.anyNode())),
            sim.events("loadLease", PACE, lease::step),
            sim.events("loadKept", PACE, kept::step),
            sim.events("loadCut", PACE, cut::step),
            sim.events("loadState", PACE, state::step),
            sim.events("loadSlices", PACE.multipliedBy(8), slices::step));
    UsualFaults faults = UsualFaults.begin(sim);
    sim.runFor(FAULTS);
    faults.stop();
    load.forEach(Cancellable::cancel);
    lease.finish();
    kept.finish();
    cut.finish();
    singleton.finish();
    state.finish();
    slices.finish("kept", kept.history());
    sim.runFor(Duration.ofMillis(1)); // a finding ends the run at the next step
  }
}
