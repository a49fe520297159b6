package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.StateDiagram;
import dev.troupe.tx.sim.TxSimulation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Each arrow of the README's drawings occurs in the simulation, and no other transition does. */
class StateDiagramsTest {
  private static final Path README = Path.of("../README.md");
  private static final String REPLAY = "./troupe sim tx --seed {seed}";

  private static TxWorld world;

  @BeforeAll
  static void simulate() {
    TxDatabase database = new TxDatabase(1, REPLAY);
    new TxSimulation(REPLAY).run(database);
    world = (TxWorld) database.world();
  }

  @Test
  void theCoordinatorMovesAsDrawn() throws IOException {
    assertDrawn("Coordinator", world.atCoordinator);
  }

  @Test
  void aParticipantMovesAsDrawn() throws IOException {
    assertDrawn("Participant", world.atParticipants);
  }

  private static void assertDrawn(String title, Set<List<String>> seen) throws IOException {
    assertThat(seen)
        .map(states -> String.join(" --> ", states).replace("Unknown", "[*]"))
        .containsExactlyInAnyOrderElementsOf(StateDiagram.arrows(README, title));
  }
}
