package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.LargeCluster.Result;
import dev.troupe.gfs.LargeCluster.Size;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What {@code ./troupe sim gfs --large} and {@code --figures} run, with fewer chunks. */
class LargeClusterTest {

  @Test
  void repairGetsFasterWithMoreServersAndNoneIsOverworked_6_2_5() {
    Result few = LargeCluster.run(new Size(10, 1_000), false, line -> {});
    Result many = LargeCluster.run(new Size(100, 10_000), false, line -> {});

    assertThat(few.copies()).isEqualTo(300).isEqualTo(many.copies());
    assertThat(many.repair().multipliedBy(5)).isLessThan(few.repair());
    assertThat(few.mostCopies()).isEqualTo(4).isEqualTo(many.mostCopies());
    assertThat(many.lostParts()).isPositive();
    assertThat(many.registration()).as("within start-wait").isLessThan(Duration.ofSeconds(6));
  }
}
