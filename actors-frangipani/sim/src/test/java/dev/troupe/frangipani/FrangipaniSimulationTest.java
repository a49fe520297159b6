package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.sim.HoldingNetwork;
import dev.troupe.testkit.mutant.Mutant;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimSeeds;
import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FrangipaniSimulationTest {
  static final FrangipaniSimulation SIMULATION =
      new FrangipaniSimulation("./troupe sim frangipani --seed {seed}[ --keep {keep}]");

  @Test
  void runsHoldWhateverGoesWrongAndReachEveryPart() {
    // Seed 30 reaches every part by itself.
    Counts all =
        LongStream.concat(LongStream.of(30), SimSeeds.upTo(2))
            .distinct()
            .mapToObj(seed -> SIMULATION.run(seed).exercised())
            .reduce(Counts.NONE, Counts::plus);
    assertThat(all.byName())
        .containsKeys(
            "downgrades",
            "grants with blocks",
            "false hints",
            "reclaims that keep changes",
            "writes of replays",
            "maps with a catch-up",
            "bad sectors",
            "folders refused",
            "snapshots checked",
            "uploads judged");
  }

  /** Not by the trace's hash: Pekko draws the UUIDs of writers, which change checksums. */
  @Test
  @Tag("slow")
  void theSameSeedIsTheSameRun() {
    assertThat(SIMULATION.run(9))
        .usingRecursiveComparison()
        .ignoringFields("traceHash")
        .isEqualTo(SIMULATION.run(9));
  }

  @Test
  void eachMutantStillHasItsPlaceInTheSources() throws IOException {
    for (Mutant mutant : MutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }

  /** This seed draws a crash amid a write-back at the moment at which the faults stop. */
  @Test
  @Tag("slow")
  void noFaultStrikesInTheQuietEnd() {
    assertThat(SIMULATION.run(79100189).answered()).isPositive();
  }

  @Test
  void aRunHoldsWhileHeartbeatsWaitForTheBeat() {
    assertThat(SIMULATION.run(HoldingNetwork.FIRST_SEED + 1).answered()).isPositive();
  }
}
