package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimSeeds;
import dev.troupe.testkit.sim.UsualFaults;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.Test;

/**
 * Queues, blocked workers and subscribers under the usual faults. Four seeds with lists and four
 * with consumer groups take turns. The store of every third seed stays one group; in the others
 * shards move all the time. {@code -Dsim.seeds=N} plays more seeds.
 */
public class QueueSimulationTest {
  @Test
  void runsHoldWhateverGoesWrongAndReachEveryPart() {
    Counts all =
        LongStream.concat(SimSeeds.upTo(1), LongStream.of(3, 5, 6)) // one of each kind
            .distinct()
            .mapToObj(QueueSimulationTest::run)
            .reduce(Counts.NONE, Counts::plus);
    assertThat(all.byName())
        .containsKeys(
            "blocked pops", "waits in vain", "messages", "trials", "shards moved", "claims");
  }

  public static Counts run(long seed) {
    StoreDatabase database =
        new StoreDatabase(
            seed,
            "mvn verify -pl actors-2pc/sim -Dtest=QueueSimulationTest -Dsim.seed={seed}",
            false);
    try (StoreWorld world = (StoreWorld) database.world()) {
      Sim sim = world.sim;
      SimulatedHubs hubs = new SimulatedHubs(world);
      QueueLoad queues =
          (seed - 1) / 4 % 2 == 0 ? new ListLoad(world, hubs) : new GroupLoad(world, hubs);
      MessageLoad messages = new MessageLoad(world, hubs);
      boolean grows = seed % 3 != 0;
      List<Cancellable> events =
          List.of(
              sim.events("load", Duration.ofMillis(50), () -> atAnyNode(sim, queues::step)),
              sim.events(
                  "loadMessages", Duration.ofMillis(150), () -> atAnyNode(sim, messages::step)),
              sim.events(
                  "loadOperator", Duration.ofMillis(400), grows ? database::operate : () -> {}));
      sim.runFor(Duration.ofMillis(1_000 + sim.random().nextInt(2_000)));
      UsualFaults faults = UsualFaults.begin(sim);
      sim.runFor(Duration.ofSeconds(5));
      faults.stop();
      sim.runFor(Duration.ofSeconds(2));
      events.forEach(Cancellable::cancel);
      if (grows) {
        database.settle();
      }
      sim.runFor(Duration.ofSeconds(3));
      queues.finish();
      messages.finish();
      return world.counts();
    }
  }

  private static void atAnyNode(Sim sim, Consumer<String> step) {
    SimNode node = sim.anyNode();
    if (node.isUp()) {
      step.accept(node.name());
    }
  }
}
