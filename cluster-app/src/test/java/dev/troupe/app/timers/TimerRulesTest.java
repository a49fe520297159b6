package dev.troupe.app.timers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class TimerRulesTest {

  private static final long MS = 1_000_000;

  private final TimerRules rules = new TimerRules(10 * MS);
  private final Random random = new Random(1);

  @Test
  void aSingleTimerIsNeverEarly() {
    for (int i = 0; i < 1000; i++) {
      long now = random.nextLong(5000 * MS);
      long delay = random.nextLong(1, 5000 * MS);
      assertThat(rules.once(now, delay) - now).isBetween(delay, delay + 20 * MS);
    }
    assertThat(rules.once(MS, Long.MAX_VALUE)).isPositive();
  }

  @Test
  void repeatingTimersMeetAtTheMultiplesOfTheirPeriodAndGainLessThanOne() {
    for (int i = 0; i < 200; i++) {
      long period = random.nextInt(2, 41) * 50L * MS;
      long start = random.nextLong(5000 * MS);
      long due = start;
      for (int run = 1; run <= 20; run++) {
        long now = due + random.nextLong(5 * MS);
        due = rules.again(now, period);
        assertThat(due - now).isBetween(period * 4 / 5, period);
        assertThat(due - start).isGreaterThan((run - 1) * period);
      }
      assertThat(due % period).isZero();
    }
  }
}
