package dev.troupe.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.backup.Manifest.Part;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nights of backups into a folder that keeps two generations. */
class RetentionRulesTest {
  private static final Part FULL = new Part(100, 100, 0);

  private final NavigableMap<Integer, Manifest> folder = new TreeMap<>();
  private int night;

  private void nights(int count, int cluster, Map<String, Part> services) {
    for (int i = 0; i < count; i++) {
      folder.put(
          ++night,
          new Manifest(Instant.EPOCH.toString(), cluster, List.of(), 2, services, Map.of()));
      folder.keySet().retainAll(RetentionRules.kept(folder, 2));
    }
  }

  @Test
  void aServiceThatFailsKeepsItsOwnGenerations() {
    nights(3, 1, Map.of("gfs", FULL, "store", FULL));
    nights(9, 1, Map.of("store", FULL));
    assertThat(folder).containsOnlyKeys(2, 3, 11, 12);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "49, 0", "99, 1"})
  void theLastOneBeforeALossStaysUntilTheDataAreBack(long count, long lacking) {
    nights(3, 1, Map.of("gfs", FULL));
    nights(9, 1, Map.of("gfs", new Part(count, count, lacking)));
    assertThat(folder).containsOnlyKeys(3, 11, 12);
    nights(1, 1, Map.of("gfs", FULL));
    assertThat(folder).containsOnlyKeys(12, 13);
  }

  @Test
  void theLastOneBeforeEachLossStays() {
    for (long count : List.of(1000L, 400L, 0L)) {
      nights(8, 1, Map.of("gfs", new Part(count, count, 0)));
    }
    assertThat(folder).containsOnlyKeys(8, 16, 23, 24);
  }

  @Test
  void theLastOneOfAFormerClusterStays() {
    nights(3, 1, Map.of("gfs", FULL));
    nights(9, 4, Map.of("gfs", FULL));
    assertThat(folder).containsOnlyKeys(3, 11, 12);
  }
}
