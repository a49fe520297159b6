package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.Mutant;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimSeeds;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CraqSimulationTest {
  static final CraqSimulation SIMULATION =
      new CraqSimulation("./troupe sim craq --seed {seed}[ --keep {keep}]");

  @Test
  void runsAreLinearizableAndReachEveryPart() {
    Counts all =
        SimSeeds.upTo(3)
            .mapToObj(seed -> SIMULATION.run(seed).exercised())
            .reduce(Counts.NONE, Counts::plus);

    assertThat(
            List.of(
                "heads removed",
                "middles removed",
                "tails removed",
                "joins",
                "batches",
                "single offers",
                "copies begun on old items"))
        .allMatch(part -> all.of(part) > 0);
    assertThat(List.of("dirty reads", "repeated calls", "writes sent again", "expired items"))
        .allMatch(part -> all.of(part) > 0);
  }

  @Test
  @Tag("slow")
  void theSameSeedIsTheSameRun() {
    assertThat(SIMULATION.run(5)).isEqualTo(SIMULATION.run(5));
  }

  @Test
  @Tag("slow")
  void aRunWithEvictionIsLinearizable() {
    assertThat(SIMULATION.run(7).exercised().of("evicted items")).isPositive();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5, 7})
  @Tag("slow")
  void readsGrowWithTheChain(int members) {
    double tail = ReadScaling.measure(members, true, 0, 16).readsPerSecond();

    assertThat(tail).isBetween(900.0, 1001.0);
    assertThat(ReadScaling.measure(members, false, 0, 16).readsPerSecond())
        .isGreaterThan(0.9 * members * tail);
  }

  @Test
  @Tag("slow")
  void dirtyReadsOfFewKeysDoNotOverloadTheTail() {
    assertThat(ReadScaling.measure(7, false, 0.01, 16).readsPerSecond())
        .isGreaterThan(0.75 * ReadScaling.idealRatio(7, 0.01) * 990);
  }

  @Test
  void eachMutantStillHasItsPlaceInTheSources() throws IOException {
    for (Mutant mutant : MutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }
}
