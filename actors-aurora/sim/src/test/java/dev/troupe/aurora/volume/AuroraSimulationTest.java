package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.troupe.testkit.mutant.Mutant;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimSeeds;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuroraSimulationTest {
  static final AuroraSimulation SIMULATION =
      new AuroraSimulation("./troupe sim aurora --seed {seed}[ --keep {keep}]");

  @Test
  void runsAreSerializableAndReachEveryPart() {
    Counts all =
        LongStream.concat(SimSeeds.upTo(3), LongStream.of(7)) // 7 loses a disk
            .distinct()
            .mapToObj(seed -> SIMULATION.run(seed).exercised())
            .reduce(Counts.NONE, Counts::plus);

    assertThat(
            List.of(
                "lost zones",
                "lost disks",
                "writers that were cut off",
                "recoveries that annulled records",
                "writers killed in their recovery",
                "replaced segments",
                "gossiped records",
                "repaired pages",
                "damaged pages",
                "large commits that were interrupted",
                "calls that ended with NO_QUORUM",
                "calls that ended with UNKNOWN_OUTCOME"))
        .allMatch(part -> all.of(part) > 0);
  }

  /** Without the segments' lease, a read in these runs misses a commit that was answered. */
  @ParameterizedTest
  @ValueSource(longs = {11, 19})
  void noOrdinaryReadIsStale(long seed) {
    assertThatCode(() -> SIMULATION.run(seed)).doesNotThrowAnyException();
  }

  @Test
  @Tag("slow")
  void theSameSeedIsTheSameRun() {
    assertThat(SIMULATION.run(32)).isEqualTo(SIMULATION.run(32));
  }

  @Test
  void eachMutantStillHasItsPlaceInTheSources() throws IOException {
    for (Mutant mutant : MutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }
}
