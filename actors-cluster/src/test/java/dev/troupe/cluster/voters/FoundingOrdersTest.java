package dev.troupe.cluster.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.voters.FoundingWorld.Precaution;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that no order of starts founds two groups. {@code -Dsim.seeds=N} plays more orders, and
 * {@code -Dsim.seed=S} begins with that one.
 */
@Tag("slow")
class FoundingOrdersTest {

  /** For each precaution, an order that founds two groups without it. */
  private static final Map<Precaution, Integer> TELLING =
      Map.of(Precaution.OPEN_PORTS, 1059, Precaution.EARLY_START, 12);

  @Test
  void everyOrderEndsWithOneGroup() {
    int first = Integer.getInteger("sim.seed", 0);
    for (int seed = first; seed < first + Integer.getInteger("sim.seeds", 400); seed++) {
      assertOneGroup(seed);
    }
    for (Precaution needed : Precaution.values()) {
      assertOneGroup(TELLING.get(needed));
    }
  }

  private static void assertOneGroup(int seed) {
    assertThat(new FoundingWorld(seed, EnumSet.allOf(Precaution.class)).run())
        .as("seed %s", seed)
        .hasSize(1);
  }

  @ParameterizedTest
  @EnumSource
  void withoutAPrecautionSomeOrderFoundsTwo(Precaution missing) {
    Set<Precaution> others = EnumSet.complementOf(EnumSet.of(missing));
    assertThat(
            IntStream.concat(IntStream.of(TELLING.get(missing)), IntStream.range(0, 5000))
                .filter(seed -> new FoundingWorld(seed, others).run().size() > 1)
                .findFirst())
        .isPresent();
  }
}
