package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.TaskId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When tasks begin and what they fetch, on three simulated workers with one slot each. */
@Tag("slow")
class SchedulingTest {

  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Duration TASK = Duration.ofMillis(100);
  private static final String ONE_SLOT = "troupe.mapreduce.slots = 1\n";

  @TempDir Path disks;

  private OneOwner world(String settings, Duration untilReports) {
    OneOwner jobs = new OneOwner(disks, "SchedulingTest", ONE_SLOT + settings);
    jobs.world.withDurations(random -> TASK);
    jobs.world.sim.runFor(untilReports);
    jobs.putText("/text", 12_000); // about 90 map tasks
    return jobs;
  }

  private OneOwner world() {
    return world("", Duration.ofSeconds(2));
  }

  private static JobStatus submit(OneOwner jobs, String job) {
    JobSpec spec = OneOwner.spec("/text", "/out-" + job);
    return jobs.ask(client -> client.submit(job, spec));
  }

  private static JobStatus status(OneOwner jobs) {
    return jobs.ask(client -> client.status("job"));
  }

  private static long mapsRun(OneOwner jobs) {
    return jobs.world.ran.stream().filter(id -> id.task().kind() == TaskId.Kind.MAP).count();
  }

  /** An offer or an order that is declined must lead to the next one at once. */
  @Test
  void noTaskWaitsForATimer() {
    String rareTimers =
        """
        troupe.mapreduce {
          heartbeat-interval = 60s, worker-timeout = 200s, check-interval = 60s
          shuffle { repeat-after = 60s, give-up-after = 60s }
        }
        """;
    try (OneOwner jobs = world(rareTimers, Duration.ofSeconds(61))) {
      submit(jobs, "first");
      submit(jobs, "second");
      for (String job : List.of("first", "second")) {
        JobStatus end = jobs.awaitEnd(job, LIMIT);
        assertThat(end.phase()).isEqualTo(JobPhase.DONE);
        Duration allSlotsBusy = TASK.multipliedBy(2L * (end.maps().total() + 3)).dividedBy(3);
        assertThat(Duration.ofMillis(end.endedMillis() - end.acceptedMillis()))
            .isLessThan(allSlotsBusy.multipliedBy(3).dividedBy(2));
      }
    }
  }

  @Test
  void reduceTasksFetchBesideMapTasksThatFillAllSlots() {
    try (OneOwner jobs = world()) {
      int maps = submit(jobs, "job").maps().total();
      jobs.world.sim.runUntil(() -> mapsRun(jobs) > maps / 2, LIMIT);
      JobStatus half = status(jobs);
      assertThat(half.maps().running()).isGreaterThanOrEqualTo(3);
      assertThat(half.reduces().running()).isEqualTo(3);
      assertThat(half.reduces().part()).isGreaterThan(0.1);
    }
  }

  @Test
  void aReduceTaskAsksEachNodeAFewTimesAndNotForEachMapTask() {
    try (OneOwner jobs = world()) {
      submit(jobs, "job");
      JobStatus end = jobs.awaitEnd("job", LIMIT);
      assertThat(jobs.world.watch.fetches())
          .isLessThan(end.maps().total() * end.reduces().total() / 2);
    }
  }

  @Test
  void mapTasksGoToTheirDataOnceTheFileSystemKnowsWhereThatIs() {
    try (OneOwner jobs = world()) {
      jobs.world.store.knowsPlaces(false);
      submit(jobs, "job");
      jobs.world.sim.runUntil(() -> mapsRun(jobs) > 0, LIMIT);
      jobs.world.store.knowsPlaces(true);
      JobStatus end = jobs.awaitEnd("job", LIMIT);
      assertThat(end.counters().get(Counters.LOCAL_MAPS)).isGreaterThan(end.maps().total() / 2);
    }
  }

  @Test
  void lostMapTasksRunAgainThoughAReduceTaskWaitsOnEachWorker() {
    try (OneOwner jobs = world()) {
      int maps = submit(jobs, "job").maps().total();
      jobs.world.sim.runUntil(() -> mapsRun(jobs) >= maps - 3, LIMIT);
      jobs.world.sim.node("n3").crash();
      JobStatus end = jobs.awaitEnd("job", LIMIT);
      assertThat(end.phase()).isEqualTo(JobPhase.DONE);
      assertThat(mapsRun(jobs)).isGreaterThan(maps + maps / 5);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "job.backup-tasks, false",
    "mapreduce.map.speculative, false",
    "mapreduce.reduce.speculative, true"
  })
  void aSlowMapTaskRunsTwiceUnlessTheJobForbidsIt(String switchedOff, boolean twice) {
    try (OneOwner jobs = world()) {
      AtomicBoolean first = new AtomicBoolean(true);
      jobs.world.withDurations(random -> first.getAndSet(false) ? Duration.ofSeconds(30) : TASK);
      jobs.putText("/short", 1_000);
      JobSpec spec = OneOwner.spec("/short", "/out").withParameters(Map.of(switchedOff, "false"));
      jobs.ask(client -> client.submit("job", spec));
      JobStatus end = jobs.awaitEnd("job", LIMIT);

      assertThat(end.phase()).isEqualTo(JobPhase.DONE);
      assertThat(end.endedMillis() - end.acceptedMillis() < 30_000).isEqualTo(twice);
    }
  }
}
