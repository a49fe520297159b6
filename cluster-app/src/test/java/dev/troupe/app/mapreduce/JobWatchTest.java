package dev.troupe.app.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The line that a terminal shows of a job, and how the command learns of its end. */
class JobWatchTest {

  private static final TaskCount TASKS = new TaskCount(2, 1, 1, 0.5);
  private static final JobStatus RUNNING = status(JobPhase.MAPPING, TASKS, TASKS, 1);
  private static final JobStatus ENDED = status(JobPhase.DONE, TASKS, TASKS, 1);

  private final PrintWriter err = new PrintWriter(new StringWriter());

  private static JobStatus status(JobPhase phase, TaskCount maps, TaskCount reduces, int workers) {
    return new JobStatus(
        "job", "", "/out", phase, maps, reduces, workers, 0, new TreeMap<>(), "", 1, 0);
  }

  private static String bars(TaskCount maps, TaskCount reduces, int workers) {
    return JobWatch.bars(status(JobPhase.MAPPING, maps, reduces, workers));
  }

  @Test
  void anEndThatIsToldNeedsNoFurtherQuestion() throws InterruptedException {
    CompletableFuture<JobStatus> end = new CompletableFuture<>();
    Function<String, JobStatus> endsAfterOneAnswer =
        job -> {
          assertThat(end.complete(ENDED)).as("the first question").isTrue();
          return RUNNING;
        };

    assertThat(new JobWatch(err, endsAfterOneAnswer, job -> end).untilEnd(RUNNING)).isSameAs(ENDED);
  }

  @Test
  void whenTheEndCannotBeToldItIsAskedFor() throws InterruptedException {
    var refused = CompletableFuture.<JobStatus>failedFuture(new IllegalStateException("gone"));

    assertThat(new JobWatch(err, job -> ENDED, job -> refused).untilEnd(RUNNING)).isSameAs(ENDED);
  }

  @Test
  void theWaitForTheEndIsGivenUpWithTheWatch() throws InterruptedException {
    CompletableFuture<JobStatus> silent = new CompletableFuture<>();
    new JobWatch(err, job -> ENDED, job -> silent).untilEnd(RUNNING);

    assertThat(silent).isCancelled();
  }

  @Test
  void aStageOfAPipelineIsNamed() throws InterruptedException {
    String name = "Q3, stage 2 of 4: join at Q3.java:14";
    String output = "/.mapreduce/_temporary-q3/step-2";
    JobStatus stage =
        new JobStatus(
            "job", name, output, JobPhase.MAPPING, TASKS, TASKS, 1, 0, new TreeMap<>(), "", 1, 0);
    StringWriter said = new StringWriter();

    new JobWatch(
            new PrintWriter(said), job -> ENDED, job -> CompletableFuture.completedFuture(ENDED))
        .untilEnd(stage);

    assertThat(said.toString()).startsWith("job (" + name + ") is mapping");
  }

  @Test
  void eachPhaseHasItsBar() {
    TaskCount maps = new TaskCount(24, 3, 18, 0.8);
    assertThat(bars(maps, new TaskCount(12, 1, 0, 0.1), 3))
        .isEqualTo("map [########..] 18/24  reduce [#.........] 0/12  workers 3");
    assertThat(bars(maps, new TaskCount(0, 0, 0, 1), 3)).doesNotContain("reduce");
  }

  @Test
  void thePapersJobFitsIntoOneLine() {
    TaskCount maps = new TaskCount(200_000, 0, 200_000, 1);
    assertThat("  " + bars(maps, new TaskCount(5_000, 0, 5_000, 1), 2_000)).hasSizeLessThan(80);
  }
}
