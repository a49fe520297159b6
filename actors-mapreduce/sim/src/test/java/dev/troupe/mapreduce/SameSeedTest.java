package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same seed is the same run, message by message: what was found can be looked at again. */
@Tag("slow")
class SameSeedTest {

  /** The report has the hash of all that has happened. */
  private static String play(long seed) {
    return new MapReduceSimulation("").run(seed).toString();
  }

  /** In the second one writes of the journal fail, too. */
  @ParameterizedTest
  @ValueSource(longs = {7, 9})
  void aSeedIsTheSameRunEachTime(long seed) {
    assertThat(play(seed)).isEqualTo(play(seed));
  }
}
