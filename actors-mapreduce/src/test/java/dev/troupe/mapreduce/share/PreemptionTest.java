package dev.troupe.mapreduce.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks who loses a slot, and when. */
class PreemptionTest {
  private static final String ANN = "ann__a-0123456789abcdef";
  private static final String BOB = "bob__a-0123456789abcdef";
  private static final String EVE = "eve__a-0123456789abcdef";

  private static Optional<String> afterWaiting(
      int patience, Map<String, Integer> held, String needy) {
    Preemption preemption = new Preemption(Duration.ofNanos(patience));
    assertThat(preemption.check(held, List.of(needy), 0)).isEmpty();
    assertThat(preemption.check(held, List.of(needy), 9)).isEmpty();
    Optional<String> loser = preemption.check(held, List.of(needy), 10);
    assertThat(preemption.check(held, List.of(needy), 19)).isEmpty();
    return loser;
  }

  @Test
  void theUserWithMostLosesOneSlotAtATime() {
    assertThat(afterWaiting(10, Map.of(ANN, 3, EVE, 2, "of-admin", 9), BOB)).contains(ANN);
    assertThat(afterWaiting(10, Map.of(ANN, 2), "of-admin")).contains(ANN);
  }

  @Test
  void noWorkIsLostWithoutNeed() {
    assertThat(afterWaiting(10, Map.of(ANN, 1, EVE, 1), BOB)).isEmpty();
    assertThat(afterWaiting(10, Map.of(ANN, 9, BOB, 1), BOB)).isEmpty();
    assertThat(afterWaiting(10, Map.of(ANN, 9), "ann__b-0123456789abcdef")).isEmpty();
    assertThat(afterWaiting(10, Map.of("of-admin", 9), BOB)).isEmpty();
    assertThat(afterWaiting(0, Map.of(ANN, 9), BOB)).isEmpty();
  }
}
