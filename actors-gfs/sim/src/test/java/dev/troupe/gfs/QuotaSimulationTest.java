package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.Counts;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A few seeds of {@code ./troupe sim gfs --quotas}. */
@Tag("slow")
class QuotaSimulationTest {
  private final QuotaSimulation simulation =
      new QuotaSimulation("./troupe sim gfs --quotas --seed {seed}");

  @Test
  void quotasHoldWhateverGoesWrong() {
    Counts all =
        LongStream.rangeClosed(2, 3)
            .mapToObj(seed -> simulation.run(seed).exercised())
            .reduce(Counts.NONE, Counts::plus);
    assertThat(all.byName())
        .containsKeys("rename", "undelete", "job", "write over quota", "snapshot over quota");
  }
}
