package dev.troupe.vmft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.Mutant;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimSeeds;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class VmSimulationTest {
  static final VmSimulation SIMULATION =
      new VmSimulation("./troupe sim vm --seed {seed}[ --keep {keep}]");

  @Test
  void clientsSeeOneMachineAndRunsReachEveryCase() {
    Counts all =
        SimSeeds.upTo(7)
            .mapToObj(seed -> SIMULATION.run(seed).exercised())
            .reduce(Counts.NONE, Counts::plus);

    assertThat(
            List.of(
                "takeovers",
                "primaries killed before an output",
                "primaries killed after an output",
                "primaries killed during a copy",
                "log channels cut",
                "primaries frozen",
                "suspended copies",
                "returns to a checkpoint",
                "stretches of the log sent again",
                "guests lost with all copies"))
        .allMatch(part -> all.of(part) > 0);
  }

  @Test
  void noFaultIsAimedAtACopyThatIsStillStarting() {
    assertThat(SIMULATION.run(31, false).answered()).isPositive();
  }

  @Test
  void aCopyThatHaltsDuringAStepLeavesNoCheckpointOfIt() {
    assertThat(SIMULATION.run(3_600_776, false).answered()).isPositive();
  }

  @Test
  void noClientConnectsToTheGatewayOfANodesEarlierLife() {
    assertThat(SIMULATION.run(3_600_001, false).answered()).isPositive();
  }

  @Test
  void theSameSeedIsTheSameRun() {
    assertThat(SIMULATION.run(2)).isEqualTo(SIMULATION.run(2));
  }

  @Test
  void eachMutantStillHasItsPlaceInTheSources() throws IOException {
    for (Mutant mutant : MutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }
}
