package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.worker.OutputFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Map output that is damaged before anybody has fetched it, which random runs seldom have. */
class DamagedOutputTest {

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final TaskId FIRST = TaskId.map(0);

  @TempDir Path disks;

  /** Its node goes on offering it, and answers sooner than the second run. */
  @Test
  void eachReduceTaskFailsOnDamagedOutputOnlyOnce() throws IOException {
    JobStatus end = runWithZerosIn("output");
    assertThat(end.failures()).isBetween(1, end.reduces().total());
  }

  /** They would say that the map task has emitted nothing. */
  @Test
  void lengthsThatAreZerosAreNotBelieved() throws IOException {
    assertThat(runWithZerosIn("lengths").failures()).isZero();
  }

  private JobStatus runWithZerosIn(String file) throws IOException {
    try (OneOwner jobs = new OneOwner(disks, "DamagedOutputTest")) {
      jobs.world.withDurations(random -> Duration.ofMillis(100));
      jobs.world.sim.runFor(Duration.ofSeconds(1));
      jobs.putText("/text", 3_000);
      submit(jobs, "sound");
      jobs.awaitEnd("sound", LIMIT);

      submit(jobs, "job");
      AttemptId first = new AttemptId("job", FIRST, 0);
      Path output = OutputFiles.of(jobs.world.disk("n1"), first);
      jobs.world.sim.runUntil(() -> Files.exists(output), LIMIT);
      byte[] bytes = Files.readAllBytes(output.resolveSibling(file));
      Arrays.fill(bytes, Integer.BYTES, bytes.length, (byte) 0);
      Files.write(output.resolveSibling(file), bytes);

      JobStatus end = jobs.awaitEnd("job", LIMIT);
      assertThat(end.error()).isEmpty();
      assertThat(parts(jobs, "job")).hasSize(3).isEqualTo(parts(jobs, "sound"));
      assertThat(jobs.world.ran).contains(new AttemptId("job", FIRST, 1));
      return end;
    }
  }

  private static void submit(OneOwner jobs, String job) {
    JobSpec spec = OneOwner.spec("/text", "/" + job);
    jobs.ask(client -> client.submit(job, spec));
  }

  private static List<String> parts(OneOwner jobs, String job) {
    return jobs.world.store.below("/" + job).values().stream()
        .map(bytes -> new String(bytes, UTF_8))
        .toList();
  }
}
