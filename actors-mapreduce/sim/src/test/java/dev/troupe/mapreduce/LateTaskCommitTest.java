package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.storage.OutputCommit;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A former coordinator's rename of a backup attempt arrives while the job appends its output. */
class LateTaskCommitTest {
  private static final String BEGUN = JobPaths.folder("job") + "/begun";

  private static final JobSpec SPEC =
      JobBuilder.describe(
          new WordCount(),
          List.of("/in"),
          "/t",
          Map.of("job.reducers", "1", "output.mode", "append", TableCommit.BEGUN, BEGUN),
          Optional.empty());

  private static <T> T await(Sim sim, CompletionStage<T> stage) {
    CompletableFuture<T> result = stage.toCompletableFuture();
    sim.runUntil("the file system answers", result::isDone, Duration.ofSeconds(1));
    return result.join();
  }

  @Test
  void theTaskIsAppendedOnceWheneverItComes() {
    for (int millis = 0; millis < 80; millis++) {
      try (Sim sim = Sim.seeded(1)) {
        FileStore store = new FileStore(List.of("n1"), 100, () -> 0);
        JobFiles files =
            new SimulatedJobFiles(
                sim, store, new FileTrouble(), sim.random(), Runnable::run, Runnable::run, null);
        store.put("/t/old", new byte[1]);
        store.put(
            BEGUN, await(sim, new TableCommit(files, TableWrite.of("job", SPEC)).begin()).bytes());
        AttemptId first = new AttemptId("job", TaskId.reduce(0), 0);
        store.put(JobPaths.draft(first), new byte[1]);
        OutputCommit commit = new OutputCommit(files, "job", SPEC);
        await(sim, commit.commitTask(first, Map.of()));

        sim.schedule(
            Duration.ofMillis(millis), () -> store.put(JobPaths.part("job", 0), new byte[1]));
        await(sim, commit.commitJob(Map.of()));
        await(sim, commit.commitJob(Map.of()));
        assertThat(store.below("/t")).as("after %s ms", millis).hasSize(2);
      }
    }
  }
}
