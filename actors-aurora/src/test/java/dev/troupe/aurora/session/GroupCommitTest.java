package dev.troupe.aurora.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupCommitTest {
  @ParameterizedTest
  @CsvSource({"0110, cccc", "222, [cc][c", "9876543, [ccccc][cc", "90, [cc]"})
  void redoLeavesWhenAsManyHaveCommittedAsStillWait(String waiters, String expected) {
    StringBuilder seen = new StringBuilder();
    GroupCommit group =
        new GroupCommit(
            until -> {
              seen.append('[');
              var unused = until.thenRun(() -> seen.append(']'));
            },
            Duration.ofDays(1));

    waiters.chars().forEach(digit -> group.commit(digit - '0', () -> seen.append('c')));

    assertThat(seen).hasToString(expected);
  }

  @Test
  void itLeavesAlsoIfNoFurtherCommitComes() {
    List<CompletionStage<?>> holds = new ArrayList<>();
    new GroupCommit(holds::add, Duration.ofMillis(1)).commit(9, () -> "only");

    assertThat(Await.await(holds.get(0))).isNull();
  }
}
