package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.PipelineStage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers keep a pipeline's jar from stage to stage. */
class PipelineStagesTest {

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration A_FEW_REPORTS = Duration.ofSeconds(5);
  private static final String FOLDER = JobPaths.folder("_temporary-count");
  private static final String JAR = FOLDER + "/job.jar";

  @TempDir Path disks;

  private OneOwner world() {
    OneOwner jobs = new OneOwner(disks, "PipelineStagesTest");
    jobs.putText("/text", 1_000);
    jobs.world.store.put(JAR, new byte[] {1});
    jobs.world.sim.runFor(Duration.ofSeconds(1));
    return jobs;
  }

  private static JobSpec stage(int number) {
    Job job =
        builder -> {
          new WordCount().define(builder);
          builder.name("Count, stage " + number + " of 3: count");
        };
    return JobBuilder.describe(
        job,
        List.of("/text"),
        FOLDER + "/step-" + number,
        Map.of(PipelineStage.NUMBER, String.valueOf(number)),
        Optional.of(JAR));
  }

  private static void run(OneOwner jobs, int stage) {
    jobs.ask(client -> client.submit("stage-" + stage, stage(stage)));
    assertThat(jobs.awaitEnd("stage-" + stage, LIMIT).phase()).isEqualTo(JobPhase.DONE);
    jobs.world.sim.runFor(A_FEW_REPORTS);
  }

  private static List<Path> folders(OneOwner jobs) {
    return jobs.world.workers().stream()
        .flatMap(worker -> MapReduceWorld.inside(jobs.world.disk(worker)).stream())
        .toList();
  }

  @Test
  void theJarIsFetchedOnceAndGoesWithTheLastStage() {
    try (OneOwner jobs = world()) {
      run(jobs, 1);
      List<Path> kept = folders(jobs);
      assertThat(kept).hasSize(3);

      jobs.world.store.put(JAR, new byte[] {2});
      run(jobs, 2);
      assertThat(folders(jobs))
          .isEqualTo(kept)
          .allSatisfy(one -> assertThat(one.resolve("job.jar")).hasBinaryContent(new byte[] {1}));

      run(jobs, 3);
      assertThat(folders(jobs)).isEmpty();
    }
  }

  @Test
  void itGoesWithAStageThatFails() {
    try (OneOwner jobs = world()) {
      run(jobs, 1);
      jobs.ask(
          client -> client.submit("killed", stage(2)).thenCompose(job -> client.kill("killed")));
      jobs.world.sim.runFor(A_FEW_REPORTS);
      assertThat(folders(jobs)).isEmpty();
    }
  }

  @Test
  void itGoesWhenNoFurtherStageComesAlsoFromAWorkerThatHasRestarted() {
    try (OneOwner jobs = world()) {
      run(jobs, 1);
      jobs.world.restartWith("n3", "");
      run(jobs, 2);
      jobs.world.sim.runFor(Duration.ofSeconds(30));
      assertThat(folders(jobs)).isEmpty();
    }
  }
}
