package dev.troupe.replicated.sim;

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

class SingletonSimulationTest {
  static final SingletonSimulation SIMULATION =
      new SingletonSimulation("./troupe sim singleton --seed {seed}[ --keep {keep}]");

  @Test
  void runsHoldWhateverGoesWrongAndReachEveryPart() {
    Counts all =
        LongStream.concat(LongStream.rangeClosed(1, 5), SimSeeds.upTo(5))
            .distinct()
            .mapToObj(seed -> SIMULATION.run(seed).exercised())
            .reduce(Counts.NONE, Counts::plus);
    assertThat(all.byName())
        .containsKeys(
            "writers fenced",
            "states refused",
            "queries by slices",
            "leases lost",
            "unknown outcomes",
            "times nobody was active");
    assertThat(all.of("runs of the singleton")).isGreaterThan(10);
  }

  /** Not by the trace's hash: Pekko draws the UUIDs of writers, which change checksums. */
  @Test
  void theSameSeedIsTheSameRun() {
    assertThat(SIMULATION.run(6))
        .usingRecursiveComparison()
        .ignoringFields("traceHash")
        .isEqualTo(SIMULATION.run(6));
  }

  @Test
  void eachMutantStillHasItsPlaceInTheSources() throws IOException {
    for (Mutant mutant : MutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {10, 57, 97})
  @Tag("slow")
  void aRunMayEndBeforeItsRecoveryBegins(long seed) {
    assertThat(SIMULATION.run(seed).answered()).isPositive();
  }
}
