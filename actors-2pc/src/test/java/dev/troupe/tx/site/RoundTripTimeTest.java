package dev.troupe.tx.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoundTripTimeTest {
  private final RoundTripTime time = new RoundTripTime(Duration.ofSeconds(1));

  private void answerAfter(long millis, int times) {
    IntStream.range(0, times).forEach(any -> time.add(Duration.ofMillis(millis).toNanos()));
  }

  @Test
  void theTimeoutFollowsTheAnswersUpToItsLimitAndBack() {
    answerAfter(200, 100);
    assertThat(time.timeout()).isBetween(Duration.ofMillis(390), Duration.ofMillis(400));
    answerAfter(60_000, 100);
    assertThat(time.timeout()).isEqualTo(Duration.ofSeconds(1));
    answerAfter(5, 100);
    assertThat(time.timeout()).isLessThan(Duration.ofMillis(20));
  }

  @Test
  void oneAnswerAfterAnOutageHardlyCounts() {
    answerAfter(60_000, 1);
    assertThat(time.timeout()).isEqualTo(Duration.ofMillis(125));
  }
}
