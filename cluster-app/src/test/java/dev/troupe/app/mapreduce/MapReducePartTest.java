package dev.troupe.app.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.RegistryStatus;
import org.junit.jupiter.api.Test;

class MapReducePartTest {
  @Test
  void onlyAFullQueueDegrades() {
    assertThat(MapReducePart.damage(new RegistryStatus(4, 2), 3)).isEmpty();
    assertThat(MapReducePart.damage(new RegistryStatus(1, 3), 3).orElseThrow())
        .contains("troupe mr kill", "waiting-jobs");
  }
}
