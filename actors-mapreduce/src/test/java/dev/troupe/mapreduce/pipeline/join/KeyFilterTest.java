package dev.troupe.mapreduce.pipeline.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFilterTest {

  private static IntStream hashes(long seed, int count) {
    return new SplittableRandom(seed).ints(count);
  }

  private static List<byte[]> pieces(IntStream hashes) {
    KeyFilter filter = new KeyFilter();
    hashes.forEach(filter::add);
    List<byte[]> pieces = new ArrayList<>();
    filter.write(1_025, pieces::add);
    return pieces;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1_000, 300_000})
  void itHasItsKeysFewOthersAndASizeThatFollowsThem(int keys) {
    List<byte[]> pieces = pieces(hashes(1, keys));
    KeyFilter filter = KeyFilter.read(pieces::forEach).orElseThrow();

    assertThat(hashes(1, keys).allMatch(filter::mayHave)).isTrue();
    assertThat(hashes(2, 100_000).filter(filter::mayHave).count()).isLessThan(2_000);
    assertThat(pieces.stream().mapToInt(piece -> piece.length).sum()).isLessThan(16 + 3 * keys);
  }

  /** Hashes in their order spare the misses of the processor's cache. */
  @Test
  void tooManyKeysGiveNoFilter() {
    assertThat(KeyFilter.read(pieces(IntStream.range(0, 30_000_000))::forEach)).isEmpty();
  }
}
