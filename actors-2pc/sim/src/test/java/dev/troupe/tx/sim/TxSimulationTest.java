package dev.troupe.tx.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.Mutant;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimSeeds;
import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TxSimulationTest {
  static final TxSimulation SIMULATION =
      new TxSimulation("./troupe sim tx --seed {seed}[ --keep {keep}]");

  @Test
  void runsHoldWhateverGoesWrongAndReachEveryPart() {
    Counts all =
        LongStream.concat(LongStream.of(1, 2, 31), SimSeeds.upTo(2))
            .distinct()
            .mapToObj(seed -> SIMULATION.run(seed).exercised())
            .reduce(Counts.NONE, Counts::plus);
    assertThat(all.byName())
        .containsKeys(
            "transfers",
            "two-phase commits",
            "commits over groups",
            "prepares at once",
            "transactions side by side",
            "shards moved",
            "inquiries",
            "commits confirmed",
            "commits at entities",
            "entities passivated",
            "branches ended by hand",
            "connections used again",
            "heuristic outcomes",
            "unknown outcomes");
  }

  @ParameterizedTest
  @ValueSource(longs = {4, 5})
  @Tag("soak")
  void theSameSeedIsTheSameRun(long seed) {
    assertThat(SIMULATION.run(seed)).isEqualTo(SIMULATION.run(seed));
  }

  @Test
  void eachMutantStillHasItsPlaceInTheSources() throws IOException {
    for (Mutant mutant : MutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }
}
