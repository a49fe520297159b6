package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.testkit.sim.CountedReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ./troupe sim mapreduce --nodes N}. */
class MoreNodesTest {

  /** No other test has this seed, since a run's folder is named after it. */
  private static CountedReport run(int nodes) {
    return new MapReduceSimulation("./troupe sim mapreduce --nodes " + nodes + " --seed {seed}")
        .withNodes(nodes)
        .run(13);
  }

  @Test
  @Tag("slow")
  void workAndFaultsGrowWithTheNodes() {
    CountedReport few = run(3);
    CountedReport many = run(12);
    assertThat(many.faults()).isGreaterThan(few.faults() * 3 / 2);
    assertThat(many.exercised().byName().get("attempts"))
        .isGreaterThan(2 * few.exercised().byName().get("attempts"));
  }

  @Test
  void oneNodeIsTooFew() {
    assertThatIllegalArgumentException().isThrownBy(() -> run(1)).withMessageContaining("2 to 100");
  }
}
