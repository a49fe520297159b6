package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.testkit.sim.SimFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How jobs are refused, fail, are killed and forgotten, on simulated nodes. */
class JobEndsTest {

  private static final JobSpec SPEC = OneOwner.spec("/text", "/out");
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private static final String SELDOM_ASKED =
      MapReduceWorld.SHORT_TIMES
          + "troupe.mapreduce.client { repeat-after = 30 s, timeout = 60 s }\n";

  @TempDir Path disks;

  private OneOwner world() {
    return new OneOwner(disks, "JobEndsTest");
  }

  private static void refused(OneOwner jobs, String job, JobSpec spec, String why) {
    assertThatThrownBy(() -> jobs.ask(client -> client.submit(job, spec)))
        .isInstanceOf(SimFailure.class)
        .hasMessageContaining(why);
    assertThat(jobs.world.ran).isEmpty();
  }

  @Test
  void anOutputFolderThatExistsIsRefusedBeforeAnythingRuns() {
    try (OneOwner jobs = world()) {
      jobs.putText("/text", 100);
      jobs.world.store.put("/out/precious", new byte[1]);
      refused(jobs, "job", SPEC, "the output folder /out exists already");
      assertThat(jobs.paths()).contains("/out/precious");
    }
  }

  @Test
  void whoWaitsForAnEndHearsOfItWithoutAskingAgain() {
    try (OneOwner jobs = new OneOwner(disks, "JobEndsTest", SELDOM_ASKED)) {
      jobs.world.sim.runFor(Duration.ofSeconds(1));
      jobs.putText("/text", 100);
      assertThat(jobs.ask(client -> client.submit("job", SPEC)).phase().isLast()).isFalse();

      assertThat(jobs.ask(client -> client.whenEnded("job")).phase()).isEqualTo(JobPhase.DONE);
      assertThat(jobs.world.sim.now()).isLessThan(Duration.ofSeconds(10));
    }
  }

  @Test
  void soDoesWhoWaitsForAJobThatIsKilledInTheQueue() {
    String settings = SELDOM_ASKED + "troupe.mapreduce.jobs-at-once = 1";
    try (OneOwner jobs = new OneOwner(disks, "JobEndsTest", settings)) {
      jobs.world.delay(attempt -> Duration.ofSeconds(20));
      jobs.world.sim.runFor(Duration.ofSeconds(1));
      jobs.putText("/text", 100);
      jobs.ask(client -> client.submit("first", OneOwner.spec("/text", "/first")));
      assertThat(jobs.ask(client -> client.submit("job", SPEC)).phase())
          .isEqualTo(JobPhase.WAITING);

      JobStatus end =
          jobs.ask(
              client -> {
                CompletionStage<JobStatus> ended = client.whenEnded("job");
                return client
                    .status("job")
                    .thenCompose(seen -> client.kill("job"))
                    .thenCompose(killed -> ended);
              });
      assertThat(end.error()).isEqualTo(JobStatus.KILLED);
      assertThat(jobs.world.sim.now()).isLessThan(Duration.ofSeconds(10));
    }
  }

  @Test
  void aMissingInputIsRefusedBeforeAnythingRuns() {
    try (OneOwner jobs = world()) {
      refused(jobs, "job", SPEC, "/text: there is no such file");
    }
  }

  @Test
  @Tag("slow")
  void aClientWaitsBeyondItsTimeLimitWhileTheInputIsListed() {
    try (OneOwner jobs = world()) {
      jobs.putText("/text", 100);
      jobs.world.trouble.begin(Duration.ofSeconds(5), 0);
      jobs.ask(client -> client.submit("job", SPEC));
      assertThat(jobs.world.sim.now()).isGreaterThan(Duration.ofSeconds(6));
    }
  }

  @Test
  void aClientGivesUpIfTheFileSystemFailsEachTimeTheInputIsListed() {
    try (OneOwner jobs = world()) {
      jobs.putText("/text", 100);
      jobs.world.trouble.begin(Duration.ofSeconds(2), 1);
      refused(jobs, "job", SPEC, "the simulated file system does not answer");
    }
  }

  @Test
  void aRequestThatIsCancelledIsNotRepeated() {
    try (OneOwner jobs = world()) {
      jobs.putText("/text", 100);
      jobs.world.trouble.begin(Duration.ofMillis(10), 1);
      JobSpec other = OneOwner.spec("/text", "/other");
      BooleanSupplier cancel =
          jobs.ask(
              client -> {
                client.submit("repeated", other);
                var stage = client.submit("cancelled", SPEC).toCompletableFuture();
                return CompletableFuture.<BooleanSupplier>completedFuture(
                    () -> stage.cancel(false));
              });
      jobs.world.sim.runFor(Duration.ofSeconds(1));
      assertThat(cancel.getAsBoolean()).isTrue();
      jobs.world.sim.runFor(Duration.ofMillis(500));
      jobs.world.trouble.heal();
      jobs.world.sim.runFor(Duration.ofSeconds(10));
      assertThat(jobs.ask(MapReduceClient::list))
          .extracting(JobStatus::job)
          .containsOnly("repeated");
    }
  }

  @Test
  void theMarksOfAClientOfTheLastReleaseAreNoPartOfTheJob() {
    try (OneOwner jobs = world()) {
      jobs.putText("/text", 100);
      String input = "/this job needs a newer version of Troupe on the masters' node";
      String output =
          "(users' jobs need a newer version of Troupe on the cluster's nodes: finish the upgrade, and run this again) /out";
      jobs.ask(client -> client.submit("job", SPEC.withInputs(List.of(input, "/text"))));
      assertThat(jobs.awaitEnd("job", LIMIT).phase()).isEqualTo(JobPhase.DONE);

      JobStatus repeat = jobs.ask(client -> client.submit("job", SPEC.withOutputFolder(output)));
      assertThat(repeat.phase()).isEqualTo(JobPhase.DONE);
      assertThat(jobs.paths()).contains("/out/part-r-00000");
    }
  }

  @Test
  void twoJobsDoNotWriteToOneFolder() {
    try (OneOwner jobs = world()) {
      jobs.putText("/text", 100);
      jobs.ask(client -> client.submit("first", SPEC));
      refused(jobs, "second", SPEC, "another job writes to /out");
    }
  }

  @Test
  void oneIdIsOneJobAlsoAfterItsEnd() {
    try (OneOwner jobs = world()) {
      jobs.putText("/text", 100);
      jobs.ask(client -> client.submit("job", SPEC));
      jobs.ask(client -> client.submit("job", SPEC));
      JobStatus end = jobs.awaitEnd("job", LIMIT);
      assertThat(end.phase()).isEqualTo(JobPhase.DONE);
      JobStatus again = jobs.ask(client -> client.submit("job", SPEC));
      assertThat(again).isEqualTo(end);
      assertThat(jobs.world.ran).doesNotHaveDuplicates();
    }
  }

  @Test
  void userCodeThatThrowsEndsTheJobWithItsOwnTrace() {
    try (OneOwner jobs = world()) {
      String text = jobs.putText("/text", 2000) + Places.DEADLY + "\n";
      jobs.world.store.put("/text", text.getBytes(UTF_8));
      jobs.ask(client -> client.submit("job", SPEC));
      JobStatus end = jobs.awaitEnd("job", LIMIT);
      assertThat(end.phase()).isEqualTo(JobPhase.FAILED);
      assertThat(end.failures()).isEqualTo(SPEC.attempts());
      assertThat(end.error()).contains("a deadly word", "Places$Find.map");
      assertThat(jobs.paths()).containsExactly("/text");
    }
  }

  @Test
  void aKilledJobLeavesNothing() throws IOException {
    try (OneOwner jobs = world()) {
      jobs.world.withDurations(random -> Duration.ofMillis(random.nextLong(1, 5_000)));
      jobs.putText("/text", 2000);
      jobs.ask(client -> client.submit("job", SPEC));
      jobs.world.sim.runFor(Duration.ofSeconds(4));
      jobs.ask(client -> client.kill("job"));
      JobStatus end = jobs.awaitEnd("job", LIMIT);
      assertThat(end.phase()).isEqualTo(JobPhase.FAILED);
      assertThat(end.error()).isEqualTo(JobStatus.KILLED);
      jobs.world.sim.runFor(Duration.ofSeconds(10));
      assertThat(jobs.paths()).containsExactly("/text");
      assertThat(onDisks()).isEmpty();
    }
  }

  /** Random runs seldom kill a job between the rename of its output and the answer. */
  @Test
  void aKillComesTooLateWhenTheOutputIsInItsPlace() {
    try (OneOwner jobs = world()) {
      FileStore store = jobs.world.store;
      jobs.putText("/text", 100);
      jobs.ask(client -> client.submit("job", SPEC));
      jobs.world.sim.runUntil(
          () -> store.below(JobPaths.output("job")).size() == SPEC.reducers(), LIMIT);
      jobs.world.trouble.begin(Duration.ofSeconds(10), 0);
      jobs.world.sim.runUntil(() -> store.exists("/out"), LIMIT);
      assertThat(jobs.ask(client -> client.kill("job")).phase()).isEqualTo(JobPhase.REDUCING);
      assertThat(jobs.awaitEnd("job", LIMIT).phase()).isEqualTo(JobPhase.DONE);
    }
  }

  @Test
  void aJobThatIsDoneLeavesItsOutputAlone() throws IOException {
    try (OneOwner jobs = world()) {
      jobs.putText("/text", 2000);
      jobs.ask(client -> client.submit("job", SPEC));
      assertThat(jobs.awaitEnd("job", LIMIT).phase()).isEqualTo(JobPhase.DONE);
      jobs.world.sim.runFor(Duration.ofSeconds(10));
      assertThat(jobs.paths())
          .containsExactly("/out/part-r-00000", "/out/part-r-00001", "/out/part-r-00002", "/text");
      assertThat(onDisks()).isEmpty();
    }
  }

  private List<Path> onDisks() throws IOException {
    try (Stream<Path> files = Files.walk(disks)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  @Test
  void moreJobsThanCoordinatorsWaitForTheirTurn() {
    try (OneOwner jobs = world()) {
      jobs.putText("/text", 300);
      for (int i = 0; i < 7; i++) {
        JobSpec spec = OneOwner.spec("/text", "/out" + i);
        String job = "job" + i;
        jobs.ask(client -> client.submit(job, spec));
      }
      JobStatus last = jobs.ask(client -> client.status("job6"));
      assertThat(last.phase()).isEqualTo(JobPhase.WAITING);
      for (int i = 0; i < 7; i++) {
        assertThat(jobs.awaitEnd("job" + i, LIMIT).phase()).isEqualTo(JobPhase.DONE);
      }
      assertThat(jobs.ask(MapReduceClient::list)).hasSize(7);
    }
  }
}
