package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.files.InputNotes;
import dev.troupe.testkit.sim.SimNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job reads all its input by the rules of one release, whoever runs its tasks. */
class TwoReleasesTest {

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int LINES = 1_000;

  /** The releases differ on the CR, and on the accent. */
  private static final byte[] TEXT = "one\rcafe\u0301s\n".repeat(LINES).getBytes(UTF_8);

  private static final JobSpec SPEC =
      JobBuilder.describe(new WordCount(), List.of("/text"), "/out", Map.of(), Optional.empty());

  @TempDir Path disks;

  private OneOwner world(String... old) {
    OneOwner jobs = new OneOwner(disks, "TwoReleasesTest");
    List.of(old).forEach(jobs.world::makeOld);
    jobs.world.store.put("/text", TEXT);
    return jobs;
  }

  /** A worker first puts its disk in order. */
  private static void submitBeforeWorkersBegin(OneOwner jobs, Duration untilTheyDo) {
    List<SimNode> workers = jobs.world.workers().stream().map(jobs.world.sim::node).toList();
    workers.forEach(node -> node.slowDown(MapReduceWorld.DISK_DISPATCHER, untilTheyDo));
    jobs.ask(client -> client.submit("job", SPEC));
    workers.forEach(node -> node.slowDown(MapReduceWorld.DISK_DISPATCHER, Duration.ZERO));
  }

  private static List<String> output(OneOwner jobs) {
    return jobs.world.store.below("/out").values().stream()
        .flatMap(part -> new String(part, UTF_8).lines())
        .toList();
  }

  @Test
  void aJobThatAnOldWorkerMayServeKeepsTheOldRulesAlsoWhenThatIsUpgraded() {
    try (OneOwner jobs = world("n3")) {
      jobs.world.sim.runFor(Duration.ofSeconds(1));
      jobs.ask(client -> client.submit("job", SPEC));
      jobs.world.sim.runUntil(() -> jobs.world.ran.size() >= 6, LIMIT);
      jobs.world.upgrade("n3");
      JobStatus end = jobs.awaitEnd("job", LIMIT);
      assertThat(end.counters()).containsEntry(Counters.MAP_INPUT_RECORDS, (long) LINES);
      assertThat(output(jobs)).containsExactlyInAnyOrder("one\t1000", "cafe\t1000", "s\t1000");
      assertThat(InputNotes.lines(end.counters())).singleElement().asString().contains("old rules");
    }
  }

  @Test
  void aJobThatComesBeforeAnyWorkerHasTheNewRules() {
    try (OneOwner jobs = world()) {
      submitBeforeWorkersBegin(jobs, Duration.ofSeconds(2));
      JobStatus end = jobs.awaitEnd("job", LIMIT);
      assertThat(end.counters()).containsEntry(Counters.MAP_INPUT_RECORDS, 2L * LINES);
      assertThat(output(jobs)).containsExactlyInAnyOrder("one\t1000", "caf\u00e9s\t1000");
      assertThat(InputNotes.lines(end.counters())).isEmpty();
    }
  }

  @Test
  void aJobThatComesBeforeAnyWorkerRunsThoughAllAreOld() {
    try (OneOwner jobs = world("n1", "n2", "n3")) {
      submitBeforeWorkersBegin(jobs, Duration.ofMillis(150));
      assertThat(jobs.awaitEnd("job", LIMIT).phase()).isEqualTo(JobPhase.DONE);
    }
  }

  /** As when an old coordinator gives out the task: its planner has not looked into the file. */
  @Test
  void aPackedFileInAJobWithTheOldRulesEndsIt() {
    try (OneOwner jobs = world("n3")) {
      jobs.world.sim.runFor(Duration.ofSeconds(1));
      jobs.ask(client -> client.submit("job", SPEC));
      byte[] packed = TEXT.clone();
      System.arraycopy(new byte[] {0x1f, (byte) 0x8b, 8, 0}, 0, packed, 0, 4);
      jobs.world.store.put("/text", packed);
      assertThat(jobs.awaitEnd("job", LIMIT).error())
          .contains("/text is packed, so this job needs a newer version");
    }
  }
}
