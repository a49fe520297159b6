package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.troupe.mapreduce.protocol.AttemptOutcome;
import dev.troupe.mapreduce.protocol.TimedAttempt;
import dev.troupe.mapreduce.protocol.Timeline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the real coordinator tells the history, on three simulated nodes. */
class TimelineTest {

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration TASK = Duration.ofMillis(300);

  @TempDir Path disks;

  private OneOwner world() {
    OneOwner jobs = new OneOwner(disks, "TimelineTest");
    jobs.world.withDurations(random -> TASK);
    jobs.putText("/text", 2_500);
    return jobs;
  }

  private static void submit(OneOwner jobs) {
    jobs.ask(client -> client.submit("job", OneOwner.spec("/text", "/out")));
  }

  private static Timeline timeline(OneOwner jobs) {
    return jobs.ask(client -> client.timeline("job")).timeline();
  }

  /** Crashes a node while it has one attempt done and one under way. */
  private static void crashAtWork(OneOwner jobs, String node) {
    for (int step = 0; !isAtWork(timeline(jobs), node); step++) {
      assertThat(step).isLessThan(200);
      jobs.world.sim.runFor(TASK.dividedBy(6));
    }
    jobs.world.sim.node(node).crash();
  }

  private static boolean isAtWork(Timeline timeline, String node) {
    return timeline.attempts().stream()
        .filter(attempt -> attempt.node().equals(node))
        .map(TimedAttempt::outcome)
        .toList()
        .containsAll(List.of(AttemptOutcome.DONE, AttemptOutcome.RUNNING));
  }

  /** Whatever has happened, each task has one attempt that is done. */
  private static Timeline atEnd(OneOwner jobs) {
    JobStatus end = jobs.awaitEnd("job", LIMIT);
    assertThat(end.phase()).isEqualTo(JobPhase.DONE);
    Timeline timeline = timeline(jobs);
    assertThat(timeline.attempts())
        .noneMatch(TimedAttempt::runs)
        .filteredOn(attempt -> attempt.outcome() == AttemptOutcome.DONE)
        .extracting(TimedAttempt::task)
        .doesNotHaveDuplicates()
        .hasSize(end.maps().total() + end.reduces().total());
    return timeline;
  }

  @Test
  void whatADeadWorkerHadIsLostAndRunAgain() {
    try (OneOwner jobs = world()) {
      submit(jobs);
      crashAtWork(jobs, "n3");
      List<TimedAttempt> attempts = atEnd(jobs).attempts();
      List<TimedAttempt> dead = attempts.stream().filter(it -> it.node().equals("n3")).toList();
      assertThat(dead)
          .extracting(TimedAttempt::outcome)
          .containsOnly(AttemptOutcome.LOST, AttemptOutcome.OUTPUT_LOST);
      for (TimedAttempt lost : dead) {
        assertThat(attempts).anyMatch(again -> again.task().equals(lost.task()) && again.rerun());
      }
    }
  }

  @Test
  void aSlowAttemptIsStoppedWhenItsBackupIsDone() {
    try (OneOwner jobs = world()) {
      AtomicBoolean first = new AtomicBoolean(true);
      jobs.world.withDurations(random -> first.getAndSet(false) ? Duration.ofMinutes(1) : TASK);
      submit(jobs);
      List<TimedAttempt> attempts = atEnd(jobs).attempts();
      TimedAttempt backup =
          attempts.stream().filter(TimedAttempt::backup).findFirst().orElseThrow();
      assertThat(attempts)
          .filteredOn(attempt -> attempt.task().equals(backup.task()))
          .extracting(TimedAttempt::outcome, TimedAttempt::endedMillis)
          .containsExactly(
              tuple(AttemptOutcome.STOPPED, backup.endedMillis()),
              tuple(AttemptOutcome.DONE, backup.endedMillis()));
    }
  }

  @Test
  void theTimelineOutlastsTheCoordinatorDuringAndAfterTheJob() {
    try (OneOwner jobs = world()) {
      submit(jobs);
      crashAtWork(jobs, "n1");
      jobs.world.sim.node("n1").restart();
      Timeline timeline = atEnd(jobs);
      assertThat(timeline.takeovers()).hasSize(1);
      assertThat(timeline.attempts())
          .filteredOn(attempt -> attempt.outcome() == AttemptOutcome.LOST)
          .extracting(TimedAttempt::node)
          .containsOnly("n1");

      jobs.world.sim.node("n1").crash();
      jobs.world.sim.node("n1").restart();
      assertThat(timeline(jobs)).isEqualTo(timeline);
    }
  }
}
