package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.scratch.SpaceWatch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers whose disks have no room for a job. */
class NoRoomTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private OneOwner jobs;

  @BeforeEach
  void start(@TempDir Path disks) {
    jobs = new OneOwner(disks, "NoRoomTest");
    jobs.world.sim.runFor(Duration.ofSeconds(1));
    jobs.putText("/text", 3_000);
  }

  @AfterEach
  void stop() {
    jobs.close();
  }

  @Test
  void fullWorkersCostNoAttempt() {
    tell(new SpaceWatch.Full("full"), "n1", "n2");
    JobStatus end = run("job");
    assertThat(end.phase()).isEqualTo(JobPhase.DONE);
    assertThat(end.failures()).isZero();
  }

  @Test
  void aJobFailsWithTheCauseWhileAllAreFull() {
    tell(new SpaceWatch.Full("3 MiB are free"), "n1", "n2", "n3");
    assertThat(run("first").error()).contains("no room on any worker", "3 MiB are free");
    assertThat(jobs.world.ran).isEmpty();
    tell(new SpaceWatch.Enough(), "n2");
    assertThat(run("second").phase()).isEqualTo(JobPhase.DONE);
  }

  @Test
  void aJobWaitsWhileRoomIsBeingMade() {
    tell(new SpaceWatch.Freeing(), "n1", "n2", "n3");
    submit("job");
    jobs.world.sim.runFor(Duration.ofSeconds(5));
    assertThat(jobs.world.ran).isEmpty();
    tell(new SpaceWatch.Enough(), "n3");
    assertThat(jobs.awaitEnd("job", LIMIT).phase()).isEqualTo(JobPhase.DONE);
  }

  @Test
  @Tag("slow")
  void anEvictedJobEndsRightOnTheNodeThatIsLeft() {
    run("sound");
    int tasks = jobs.world.ran.size();
    for (int done = 1; done < tasks; done += 6) {
      String job = "job" + done;
      submitAndAwaitTasks(job, done);
      tell(new SpaceWatch.Evicted(job, "too large"), "n1", "n3");
      assertThat(jobs.awaitEnd(job, LIMIT).error()).isEmpty();
      assertThat(parts(job)).hasSize(3).isEqualTo(parts("sound"));
    }
  }

  @Test
  void filesGoWithoutTheCoordinator() {
    submitAndAwaitTasks("job", 8);
    jobs.world.sim.node("n1").crash();
    assertThat(jobs.world.disk("n2").resolve("job")).exists();
    tell(new SpaceWatch.Evicted("job", "too large"), "n2");
    jobs.world.sim.runFor(Duration.ofSeconds(1));
    assertThat(jobs.world.disk("n2").resolve("job")).doesNotExist();
  }

  @Test
  void aJobThatFitsNowhereFailsForGood() {
    submitAndAwaitTasks("job", 8);
    tell(new SpaceWatch.Evicted("job", "too large"), "n1", "n2", "n3");
    assertThat(jobs.awaitEnd("job", Duration.ofSeconds(3)).error()).contains("too large");
    jobs.world.sim.node("n1").crash();
    jobs.world.sim.node("n1").restart();
    assertThat(run("next").phase()).isEqualTo(JobPhase.DONE);
    assertThat(jobs.awaitEnd("job", Duration.ZERO).phase()).isEqualTo(JobPhase.FAILED);
  }

  @Test
  void aChainThatNoWorkerHasRoomToDriveFails() {
    jobs.world.sim.runFor(Duration.ofSeconds(2));
    tell(new SpaceWatch.Full("the disk is full"), "n1", "n2", "n3");
    jobs.world.sim.runFor(Duration.ofSeconds(2));
    var spec = OneOwner.spec("/text", "/chain").withParameters(Map.of(ChainJob.CLASS, "Copies"));
    String chain = jobs.ask(client -> client.submit("chain-0123456789abcdef", spec)).job();

    assertThat(jobs.awaitEnd(chain, LIMIT).error())
        .contains("no room on any worker", "the disk is full");
  }

  private void tell(SpaceWatch.News news, String... nodes) {
    Stream.of(nodes).forEach(node -> jobs.world.spaceListeners.get(node).accept(news));
  }

  private void submit(String job) {
    jobs.ask(client -> client.submit(job, OneOwner.spec("/text", "/" + job)));
  }

  private void submitAndAwaitTasks(String job, int tasks) {
    int wanted = jobs.world.ran.size() + tasks;
    submit(job);
    jobs.world.sim.runUntil(() -> jobs.world.ran.size() >= wanted, LIMIT);
  }

  private JobStatus run(String job) {
    submit(job);
    return jobs.awaitEnd(job, LIMIT);
  }

  private List<String> parts(String job) {
    return jobs.world.store.below("/" + job).values().stream()
        .map(bytes -> new String(bytes, UTF_8))
        .toList();
  }
}
