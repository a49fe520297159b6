package dev.troupe.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingCallsTest {

  private final PendingCalls<String> calls = new PendingCalls<>();

  private List<String> tick(long now) {
    List<String> seen = new ArrayList<>();
    calls.tick(now, call -> seen.add(call + " times out"), pending -> seen.add(pending.call()));
    return seen;
  }

  @Test
  void aCallWaitsUntilItsAnswerOrItsDeadline() {
    calls.add(3, "a", 10);
    calls.add(2, "b", 10);
    calls.add(1, "c", 10);
    assertThat(tick(9)).containsExactly("a", "b", "c");

    calls.remove(2);
    calls.get(1).extend(20);
    assertThat(tick(10)).containsExactly("a times out", "c");
    assertThat(calls.get(3)).isNull();
    assertThat(tick(20)).containsExactly("c times out");
    assertThat(calls.size()).isZero();
  }

  @Test
  void aDeadlineMayLieBeyondTheClocksOverflow() {
    calls.add(1, "a", Long.MIN_VALUE + 5);
    assertThat(tick(Long.MAX_VALUE)).containsExactly("a");
    assertThat(tick(Long.MIN_VALUE + 5)).containsExactly("a times out");
  }
}
