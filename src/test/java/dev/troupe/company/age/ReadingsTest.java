package dev.troupe.company.age;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The soak of age tells a leak from a node that warms up, and from a single peak. */
@Tag("node")
class ReadingsTest {

  private static Readings threads(IntToLongFunction inRound) {
    Readings readings = new Readings(7);
    for (int round = 0; round < 21; round++) {
      readings.put(round, Figure.THREADS, inRound.applyAsLong(round));
    }
    return readings;
  }

  @Test
  void twoMoreInEachRoundAreALeak() {
    Readings readings = threads(round -> 90 + 2L * round);
    assertThat(readings.grown()).containsExactly(Figure.THREADS);
    assertThat(readings.table()).containsPattern("threads +96 +110 +124 +118 +GROWS");
  }

  @Test
  void growthInTheFirstThirdAndOnePeakAreNone() {
    assertThat(threads(round -> round == 17 ? 500 : Math.min(90, 15L * round)).grown()).isEmpty();
  }
}
