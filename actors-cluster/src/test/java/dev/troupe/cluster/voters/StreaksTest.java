package dev.troupe.cluster.voters;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StreaksTest {
  @Test
  void aBreakStartsTheTimeAgain() {
    Streaks streaks = new Streaks(Duration.ofNanos(10));
    Set<String> all = Set.of("steady", "ended", "absent");
    assertThat(streaks.lasting(all, 0)).isEmpty();
    assertThat(streaks.lasting(Set.of("steady", "ended"), 9)).isEmpty();
    streaks.end("ended");
    assertThat(streaks.lasting(all, 10)).containsExactly("steady");
    assertThat(streaks.lasting(all, 20)).isEqualTo(all);
  }
}
