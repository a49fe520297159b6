package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.TaskId.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how jobs share the slots of three simulated workers. */
@Tag("slow")
class FairShareTest {

  private static final Duration LIMIT = Duration.ofMinutes(10);

  @TempDir Path disks;

  private OneOwner world(int slots) {
    OneOwner jobs = new OneOwner(disks, "FairShareTest", "troupe.mapreduce.slots = " + slots);
    jobs.world.withDurations(random -> Duration.ofMillis(random.nextLong(900, 1100)));
    jobs.world.sim.runFor(Duration.ofSeconds(2));
    jobs.putText("/large", 24_000); // about 180 map tasks
    jobs.putText("/small", 1_400);
    return jobs;
  }

  private static int submit(OneOwner jobs, String job, String input, int reducers) {
    Map<String, String> parameters = Map.of("job.reducers", String.valueOf(reducers));
    JobSpec spec =
        JobBuilder.describe(new Places(), List.of(input), "/" + job, parameters, Optional.empty());
    return jobs.ask(client -> client.submit(job, spec)).maps().total();
  }

  private static long ran(OneOwner jobs, String job, Kind kind) {
    return jobs.world.ran.stream()
        .filter(id -> id.job().equals(job) && id.task().kind() == kind)
        .count();
  }

  /** How many tasks the first job runs while the second runs so many more map tasks. */
  private static long besideMaps(OneOwner jobs, Kind kind, long maps) {
    jobs.world.sim.runFor(Duration.ofMillis(1200));
    long first = ran(jobs, "first", kind);
    long second = ran(jobs, "second", Kind.MAP);
    jobs.world.sim.runUntil(() -> ran(jobs, "second", Kind.MAP) >= second + maps, LIMIT);
    return ran(jobs, "first", kind) - first;
  }

  @Test
  void aShortJobGetsEverySecondTurnBesideALongOne() {
    try (OneOwner jobs = world(1)) {
      submit(jobs, "first", "/large", 3);
      jobs.world.sim.runFor(Duration.ofMillis(500));
      submit(jobs, "second", "/small", 3);
      assertThat(besideMaps(jobs, Kind.MAP, 10)).isBetween(8L, 12L);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void longerTasksBringNoLargerShare(int slots) {
    try (OneOwner jobs = world(slots)) {
      jobs.world.delay(id -> Duration.ofSeconds(id.job().equals("first") ? 3 : 0));
      submit(jobs, "first", "/large", 1);
      submit(jobs, "second", "/large", 1);
      jobs.world.sim.runFor(Duration.ofSeconds(4));
      assertThat(besideMaps(jobs, Kind.MAP, 48)).isBetween(9L, 15L);
    }
  }

  @Test
  void reduceTasksKeepToTheirShare() {
    try (OneOwner jobs = world(4)) {
      submit(jobs, "first", "/small", 200);
      jobs.world.sim.runUntil(() -> ran(jobs, "first", Kind.REDUCE) >= 12, LIMIT);
      submit(jobs, "second", "/large", 1);
      assertThat(besideMaps(jobs, Kind.REDUCE, 36)).isBetween(29L, 43L);
    }
  }

  @Test
  void slotsThatOneJobCannotUseGoToTheOther() {
    try (OneOwner jobs = world(2)) {
      jobs.world.delay(id -> Duration.ofSeconds(id.job().equals("first") ? 9 : 0));
      jobs.putText("/line", 5);
      submit(jobs, "first", "/line", 1);
      submit(jobs, "second", "/large", 1);
      jobs.world.sim.runFor(Duration.ofMillis(8600));
      assertThat(ran(jobs, "second", Kind.MAP)).isGreaterThanOrEqualTo(5 * 8);
    }
  }

  @Test
  void aShortJobEndsBeforeAnyOfFiveLongOnes() {
    try (OneOwner jobs = world(2)) {
      for (int job = 0; job < 5; job++) {
        submit(jobs, "long-" + job, "/large", 1);
      }
      submit(jobs, "short", "/small", 1);
      assertThat(jobs.awaitEnd("short", Duration.ofSeconds(20)).phase()).isEqualTo(JobPhase.DONE);
    }
  }
}
