package dev.troupe.mapreduce.pipeline.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LargeStageRulesTest {
  @ParameterizedTest
  @CsvSource({"0, 4", "512, 4", "513, 8", "3000, 32", "4097, 64", "9000000, 64"})
  void theTasksFollowTheInputAndALaterDriverFindsThemInTheName(long megabytes, int tasks) {
    String name = "Sales, in 9 tasks, stage 1 of 2: sort" + LargeStageRules.suffix(tasks);

    assertThat(LargeStageRules.reducers(megabytes << 20)).isEqualTo(tasks);
    assertThat(LargeStageRules.reducersOfJob(name)).isEqualTo(tasks);
  }
}
