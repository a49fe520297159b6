package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.Counts;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A few seeds of {@code ./troupe sim gfs --objects}. */
@Tag("slow")
class ObjectSimulationTest {
  private final ObjectSimulation simulation =
      new ObjectSimulation("./troupe sim gfs --objects --seed {seed}");

  @Test
  void bucketsAreLinearizableWhateverGoesWrong() {
    Counts all =
        LongStream.rangeClosed(2, 4)
            .mapToObj(seed -> simulation.run(seed).exercised())
            .reduce(Counts.NONE, Counts::plus);
    assertThat(all.byName())
        .containsKeys(
            "reads",
            "copies",
            "joins of chunks",
            SimBucket.COPYING_JOINS,
            "precondition failed",
            "conflict");
  }

  @Test
  void theFilesOfAFailedReplicaGoWithoutARestart() {
    assertThat(simulation.run(19).answered()).isPositive();
  }

  @Test
  void aPowerFailureThatIsDueAsTheFaultsEndSparesTheAudit() {
    assertThat(simulation.run(13, Duration.ofSeconds(3)).answered()).isPositive();
  }

  @Test
  void aSeedDecidesItsRun() {
    assertThat(simulation.run(1)).isEqualTo(simulation.run(1));
  }
}
