package dev.troupe.mapreduce.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.MapReduceSettings.Patience;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TaskTableTest {

  private static final TaskId TASK = TaskId.map(0);
  private static final Duration STALL = Duration.ofSeconds(10);

  private final TaskTable tasks = new TaskTable(1, 0);

  private Set<String> avoided(Duration now, String... nodes) {
    return tasks.avoid(TASK, Set.of(nodes), new Patience(STALL, 3, 2, STALL), now.toNanos());
  }

  @Test
  void aBackupGoesWhereItsTaskHasFailedOnlyIfNothingElseHelps() {
    tasks.failed(TASK, "full");
    tasks.begin(new AttemptId("job", TASK, 1), new Address("slow", "", 0, "worker"), 1, 0);
    assertThat(avoided(Duration.ZERO, "full", "slow")).containsOnly("full", "slow");
    assertThat(avoided(STALL, "full", "slow", "well")).containsOnly("full", "slow");
    assertThat(avoided(STALL, "full", "slow")).containsOnly("slow");
  }

  @Test
  void aTaskThatHasFailedEverywhereRunsAnywhere() {
    tasks.failed(TASK, "a");
    assertThat(avoided(Duration.ZERO, "a", "b")).containsOnly("a");
    tasks.failed(TASK, "b");
    assertThat(avoided(Duration.ZERO, "a", "b")).isEmpty();
  }

  @Test
  void aJobHasBackupsWhileATaskRunsTwice() {
    tasks.begin(new AttemptId("job", TASK, 1), new Address("slow", "", 0, "worker"), 1, 0);
    assertThat(tasks.hasBackups()).isFalse();
    TaskTable.Attempt backup =
        tasks.begin(new AttemptId("job", TASK, 2), new Address("well", "", 0, "worker"), 1, 0);
    assertThat(tasks.hasBackups()).isTrue();
    tasks.end(backup);
    assertThat(tasks.hasBackups()).isFalse();
  }
}
