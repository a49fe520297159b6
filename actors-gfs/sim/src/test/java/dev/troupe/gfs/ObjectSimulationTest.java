package dev.troupe.gfs;

import dev.troupe.testkit.sim.Counts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Tag;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

/** A few seeds of {@code ./troupe sim gfs --objects}. */
@Tag("slow")
class ObjectSimulationTest {
  private final ObjectSimulation simulation = new ObjectSimulation("./troupe sim gfs --objects --seed {seed}");

  @Test
  void bucketsAreLinearizableWhateverGoesWrong() {
    Counts all = LongStream.rangeClosed(1, 12).mapToObj(seed -> simulation.run(seed).exercised()).reduce(Counts.NONE, Counts::plus);
    assertThat(all.byName()).containsKeys("reads", "copies", "joins of chunks", SimBucket.COPYING_JOINS, "precondition failed", "conflict");
  }

  @Test
  void aSeedDecidesItsRun() {
    assertThat(simulation.run(1)).isEqualTo(simulation.run(1));
  }
}
