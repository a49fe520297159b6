package dev.troupe.tx.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.tx.TxDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * The case of seed 309199233, played by hand: any change of the protocol gives a seed another run.
 */
class KilledClientTest {

  @Test
  void aClientThatLosesPowerInAPauseTellsTheJudgeNothing() {
    Database database = new TxDatabase(1, "");
    try (World world = database.world()) {
      Sim sim = world.sim;
      sim.runFor(Duration.ofSeconds(1));
      SimNode client = sim.node("c1");
      List<String> steps = new ArrayList<>();

      // The pause strikes in a stage of the future that the judge would hear from.
      CompletableFuture<?> told =
          world.on(
              client.name(),
              () -> {
                steps.add("begun");
                client.pausePoint("before the transaction");
                steps.add("gone on");
                return database.accounts(client.name());
              });
      client.pauseMidway(0, Duration.ofSeconds(1));
      sim.schedule(
          Duration.ofMillis(20),
          () -> {
            steps.add(client.isPaused() ? "killed in the pause" : "killed");
            client.crash();
            client.restart();
          });
      sim.runFor(Duration.ofSeconds(2));

      assertThat(steps).containsExactly("begun", "killed in the pause");
      assertThat(told).isNotDone();
    }
  }
}
