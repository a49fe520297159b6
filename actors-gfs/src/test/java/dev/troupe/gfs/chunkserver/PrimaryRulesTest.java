package dev.troupe.gfs.chunkserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.chunkserver.PrimaryRules.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrimaryRulesTest {
  private static final long CHUNK = 1_000;

  @ParameterizedTest
  @CsvSource({
    // offset, count, tail, settled, verdict
    "-1, 250,   0,   0, APPEND",
    "-1, 251,   0,   0, BAD",
    "-1, 250, 750, 700, APPEND",
    "-1, 250, 751, 751, PAD",
    "-1,   1, 1000, 999, LATER",
    "-1,   1, 1000, 1000, FULL",
    " 0, 1000,  0,   0, APPEND",
    " 0, 1001,  0,   0, BAD",
    "-2,   1,   0,   0, BAD",
    "500, 100, 500, 400, APPEND",
    "500, 100, 600, 600, COMPARE",
    "500, 100, 600, 599, LATER",
    "500, 100, 550, 550, ELSEWHERE",
    "600, 100, 500, 500, ELSEWHERE",
    "600, 100, 500, 400, LATER",
  })
  void judges(long offset, int count, long tail, long settled, Verdict verdict) {
    assertThat(PrimaryRules.judge(offset, count, tail, settled, CHUNK)).isEqualTo(verdict);
  }
}
