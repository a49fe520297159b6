package dev.troupe.tx.sim;

import dev.troupe.net.sim.TwoPaths;
import dev.troupe.shards.StoreDatabase;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.JournalStalls;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.Simulation;
import dev.troupe.testkit.sim.UsualFaults;
import dev.troupe.tx.TxDatabase;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;

/**
 * Plays whole runs, each decided by a seed. An even seed plays the sharded store while shards move,
 * and a multiple of six also moves its groups among six nodes. An odd one plays coordinator and
 * participants, on plain journals or on a group.
 *
 * <p>A commit must have every Yes, never meet an abort, and be remembered until the last
 * acknowledgement. One group serves a shard; a group is founded once, and has no voter erased. A
 * connection has one branch at a time, and an application ends only its own branches.
 *
 * @param replay as {@link dev.troupe.testkit.sim.SimSettings#withReplayHint} takes it
 */
public record TxSimulation(String replay, Optional<Consumer<String>> trace)
    implements Simulation<CountedReport> {

  /** Virtual time in which things go wrong. */
  public static final Duration FAULTS = Duration.ofSeconds(8);

  public TxSimulation(String replay) {
    this(replay, Optional.empty());
  }

  @Override
  public TxSimulation tracedTo(Consumer<String> listener) {
    return new TxSimulation(replay, Optional.of(listener));
  }

  @Override
  public CountedReport run(long seed) {
    return run(
        seed % 2 == 0
            ? new StoreDatabase(seed, replay, seed % 6 == 0)
            : new TxDatabase(seed, replay));
  }

  /** For a test that looks into the database's world afterwards. */
  public CountedReport run(Database database) {
    try (World world = database.world()) {
      Sim sim = world.sim;
      trace.ifPresent(sim::traceTo);
      Load load = new Load(database);
      Cancellable clients = sim.events("load", Duration.ofMillis(40), load::steps);
      Cancellable operator = sim.events("loadOperator", Duration.ofMillis(400), database::operate);
      sim.runFor(Duration.ofMillis(sim.random().nextInt(2_000)));
      UsualFaults faults = UsualFaults.begin(sim);
      TwoPaths paths = TwoPaths.begin(sim);
      Optional<JournalStalls> stalls = database.stalls().map(JournalStalls::begin);
      sim.runFor(FAULTS);
      faults.stop();
      paths.stop();
      stalls.ifPresent(JournalStalls::stop);
      sim.runFor(Duration.ofSeconds(2));
      clients.cancel();
      operator.cancel();
      load.finish();
      return load.report();
    }
  }
}
