package dev.troupe.zookeeper;

import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.Simulation;
import dev.troupe.testkit.sim.UsualFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * Plays whole runs, each decided by a seed: the real servers and state machines over real Raft, and
 * clients that act as ZooKeeper's own, while things go wrong. Then it is quiet: each client must be
 * served, and when all have gone, nothing of them may be left.
 *
 * <p>Each member must have the model's tree at each zxid, an independent search must find three
 * znodes linearizable, and the lock has one holder at a time, with rising tokens.
 */
@InternalApi
public final class ZooKeeperSimulation implements Simulation<CountedReport> {
  /** Virtual time in which things go wrong. */
  public static final Duration FAULTS = Duration.ofSeconds(12);

  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final String replay;
  private final Consumer<String> trace;

  /** {@code replay} is as {@link dev.troupe.testkit.sim.SimSettings#withReplayHint} takes it. */
  public ZooKeeperSimulation(String replay) {
    this(replay, null);
  }

  private ZooKeeperSimulation(String replay, Consumer<String> trace) {
    this.replay = replay;
    this.trace = trace;
  }

  @Override
  public ZooKeeperSimulation tracedTo(Consumer<String> listener) {
    return new ZooKeeperSimulation(replay, listener);
  }

  @Override
  public CountedReport run(long seed) {
    try (ZooKeeperWorld world = new ZooKeeperWorld(seed, replay)) {
      if (trace != null) {
        world.sim.traceTo(trace);
      }
      SimEnsemble ensemble = new SimEnsemble(world);
      SimClients clients = new SimClients(ensemble);
      clients.begin();
      rage(world);
      clients.serveAll();
      clients.leave();
      awaitTheEnd(ensemble);
      clients.judge();
      world.sim.runFor(Duration.ofMillis(1)); // a finding ends the run at the next step
      return CountedReport.of(
          world.sim, clients.calls(), clients.answers(), g -> g.startsWith("load"), world.counts());
    }
  }

  private static void rage(ZooKeeperWorld world) {
    List<Runnable> ends = new ArrayList<>();
    if (world.faultMix != ZooKeeperWorld.FaultMix.CALM) {
      ends.add(new LongFaults(world)::stop);
    }
    if (world.faultMix == ZooKeeperWorld.FaultMix.STORM) {
      ends.add(UsualFaults.begin(world.sim)::stop);
    }
    world.sim.runFor(FAULTS);
    ends.forEach(Runnable::run);
  }

  private static void awaitTheEnd(SimEnsemble ensemble) {
    Sim sim = ensemble.world.sim;
    sim.runUntil("the sessions of dead clients end", ensemble.sessions::noneLives, LIMIT);
    sim.runUntil(
        "containers and TTL nodes go while no session lives",
        () -> ensemble.timeline.newest().nextDue() == Long.MAX_VALUE,
        LIMIT);
    sim.runUntil(
        "members close the connections of dead clients",
        () -> ensemble.accepted.stream().noneMatch(SimLink::memberLives),
        LIMIT);
    sim.runUntil("all members reach the last zxid", ensemble::allHaveTheNewestTree, LIMIT);
  }
}
