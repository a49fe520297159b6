package dev.troupe.journal.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InodesTest {
  private static List<Long> floors(long total) {
    Inodes inodes = new Inodes(total, 0);
    return List.of(
        InodeRules.floor(Priority.JOURNAL, false, inodes),
        InodeRules.lastFloor(inodes),
        InodeRules.floor(Priority.LOGGED, false, inodes),
        InodeRules.floor(Priority.DATA, false, inodes),
        InodeRules.floor(Priority.DATA, true, inodes),
        InodeRules.floor(Priority.SCRATCH, false, inodes));
  }

  @Test
  void scratchStopsFirstThenChunksAndJournalsLast() {
    assertThat(floors(500)).containsExactly(0L, 16L, 32L, 64L, 96L, 128L);
    assertThat(floors(60_000_000)).containsExactly(0L, 2_048L, 4_096L, 8_192L, 12_288L, 16_384L);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1234, -1", "-1, -1", "999, 1000000"})
  void numbersThatMeanNoLimitAreNoCount(long total, long free) {
    assertThat(Inodes.reported(total, free)).isEmpty();
  }

  @Test
  void aMissingFolderHasNoCount(@TempDir Path folder) {
    assertThat(Inodes.of(folder.resolve("missing"))).isEmpty();
  }
}
