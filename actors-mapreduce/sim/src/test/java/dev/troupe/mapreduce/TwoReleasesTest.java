package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.JobFormat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A table's files come from the workers of one release, as only the new ones note its types. */
class TwoReleasesTest {
  private static final String OUTPUT = "/table";
  private static final JobSpec TEXT = spec(Map.of());
  private static final JobSpec APPEND = spec(Map.of("output.kind", "csv", "output.mode", "append"));

  @TempDir Path disks;

  private static JobSpec spec(Map<String, String> parameters) {
    return JobBuilder.describe(
        new WordCount(), List.of("/text"), OUTPUT, parameters, Optional.empty());
  }

  private OneOwner besideAnOldWorker() {
    OneOwner jobs = new OneOwner(disks, "TwoReleasesTest");
    jobs.world.makeOld("n3");
    jobs.putText("/text", 100);
    return jobs;
  }

  @Test
  void aTableIsWrittenOnlyOnceNoWorkerIsOldThoughTheVersionIsHeld() {
    try (OneOwner jobs = besideAnOldWorker()) {
      jobs.world.holdsVersion = true;
      jobs.world.sim.runFor(Duration.ofSeconds(1));
      assertThatThrownBy(() -> jobs.ask(client -> client.submit("early", APPEND)))
          .hasMessageContaining("n3 runs an older Troupe");
      assertThat(jobs.ask(client -> client.submit("text", TEXT.withOutputFolder("/out"))).job())
          .isEqualTo("text");

      jobs.world.upgrade("n3");
      jobs.world.sim.runFor(Duration.ofSeconds(2));
      assertThat(jobs.ask(client -> client.submit("late", APPEND)).job()).isEqualTo("late");
    }
  }

  /** A worker first puts its disk in order. */
  @Test
  void aNewRegistryFirstHearsTheWorkers() {
    try (OneOwner jobs = besideAnOldWorker()) {
      for (String node : jobs.world.workers()) {
        jobs.world.makeOld(node);
        jobs.world.sim.node(node).slowDown(MapReduceWorld.DISK_DISPATCHER, Duration.ofMillis(150));
      }
      assertThatThrownBy(() -> jobs.ask(client -> client.submit("early", APPEND)))
          .hasMessageContaining("runs an older Troupe");
    }
  }

  /** That registry takes an output only if it begins with a slash, or with one of its own marks. */
  @Test
  void aRegistryOfTheLastReleaseRefusesToWriteATable() {
    JobSpec sent = VersionMark.addIfNeeded("job", APPEND);
    assertThat(VersionMark.plainRefusal(sent.outputFolder()))
        .isEqualTo(JobFormat.TABLES_NEED_UPGRADE);
    assertThat(VersionMark.remove(sent)).isEqualTo(APPEND);
  }
}
