package dev.troupe.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {

  @Test
  void doublesUpToItsBoundAndBeginsAgainAfterAReset() {
    Backoff backoff = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(3));
    assertThat(Stream.generate(() -> backoff.failed(0).toMillis()).limit(5))
        .containsExactly(500L, 1000L, 2000L, 3000L, 3000L);
    backoff.reset();
    assertThat(backoff.failed(0)).isEqualTo(Duration.ofMillis(500));
    assertThat(backoff.failed(0)).isEqualTo(Duration.ofSeconds(1));
  }
}
