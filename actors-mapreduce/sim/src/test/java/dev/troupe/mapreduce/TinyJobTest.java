package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.protocol.TimedAttempt;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tiny job starts no further JVMs, unless its reduce tasks take long. */
class TinyJobTest {

  @ParameterizedTest
  @CsvSource({"true, 50, false", "false, 50, true", "true, 2500, true"})
  void reduceTasksSpreadOnlyWhereThatIsWorthIt(
      boolean cold, long taskMillis, boolean spread, @TempDir Path disks) {
    String settings = "troupe.mapreduce.slots = 1\n";
    try (OneOwner jobs = new OneOwner(disks, "TinyJobTest", settings)) {
      jobs.world.cold = cold;
      jobs.world.withDurations(random -> Duration.ofMillis(taskMillis));
      jobs.putText("/text", 5);
      jobs.world.sim.runFor(Duration.ofSeconds(2));

      jobs.ask(client -> client.submit("job", OneOwner.spec("/text", "/out")));

      assertThat(jobs.awaitEnd("job", Duration.ofMinutes(1)).phase()).isEqualTo(JobPhase.DONE);
      long nodes =
          jobs.ask(client -> client.timeline("job")).timeline().attempts().stream()
              .map(TimedAttempt::node)
              .distinct()
              .count();
      assertThat(nodes).isEqualTo(spread ? 3 : 1);
    }
  }
}
