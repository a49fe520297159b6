package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks where the jobs of users run, what share they get, and when they must end. */
class UsersJobsTest {

  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Duration REPORTS = Duration.ofSeconds(2);
  private static final User ANN = user("ann");
  private static final User BOB = user("bob");

  @TempDir Path disks;
  private OneOwner jobs;

  private static User user(String name) {
    return User.of(name, name, Right.parse("mapreduce", true), Right.parse("gfs:/" + name, true));
  }

  @BeforeEach
  void start() {
    jobs =
        new OneOwner(
            disks,
            "UsersJobsTest",
            MapReduceWorld.SHORT_TIMES
                + "troupe.mapreduce.jobs-at-once = 6, troupe.mapreduce.waiting-jobs = 12");
    jobs.world.users.update(List.of(ANN, BOB));
    jobs.world.withDurations(random -> Duration.ofMillis(random.nextLong(280, 320)));
    jobs.putText("/large", 12_000);
    jobs.putText("/small", 600);
  }

  @AfterEach
  void stop() {
    jobs.close();
  }

  private static String id(String user, String name) {
    return user + "__" + name + "-0123456789abcdef";
  }

  private JobStatus submit(String user, String name, String input, Map<String, String> parameters) {
    JobSpec spec = OneOwner.spec(input, "/" + user + "/" + name).withParameters(parameters);
    return jobs.ask(client -> client.submit(id(user, name), spec));
  }

  private String submit(String user, String name, String input) {
    return submit(user, name, input, Map.of()).job();
  }

  private long ran(String user) {
    return jobs.world.ran.stream().filter(task -> task.job().startsWith(user + "__")).count();
  }

  @Test
  void threeJobsGetNoMoreSlotsThanAnotherUsersOne() {
    List.of("a", "b", "c").forEach(name -> submit("ann", name, "/large"));
    submit("bob", "a", "/large");
    jobs.world.sim.runFor(Duration.ofMillis(700));
    long ann = ran("ann");
    long bob = ran("bob");
    jobs.world.sim.runUntil(() -> ran("bob") >= bob + 40, LIMIT);
    assertThat(ran("ann") - ann).isBetween(32L, 48L);
  }

  @Test
  void aUserLeavesHalfOfTheCoordinatorsToOthers() {
    List.of("a", "b", "c", "d").forEach(name -> submit("ann", name, "/large"));
    assertThat(submit("bob", "a", "/small", Map.of()).phase()).isEqualTo(JobPhase.MAPPING);
    assertThat(jobs.ask(client -> client.status(id("ann", "d"))).phase())
        .isEqualTo(JobPhase.WAITING);
    jobs.ask(client -> client.kill(id("ann", "a")));
    jobs.world.sim.runFor(REPORTS);
    assertThat(jobs.ask(client -> client.status(id("ann", "d"))).phase())
        .isEqualTo(JobPhase.MAPPING);
  }

  @Test
  void aRemovedUsersJobsAndChainsEndWithoutOutput() {
    String job = submit("ann", "a", "/large");
    String chain = submit("ann", "chain", "/small", Map.of(ChainJob.CLASS, "Copies")).job();
    String other = submit("bob", "a", "/small");
    jobs.world.sim.runFor(Duration.ofMillis(500));
    jobs.world.users.update(List.of(BOB));
    assertThat(jobs.awaitEnd(job, REPORTS).error()).isEqualTo("its user ann was removed");
    assertThat(jobs.awaitEnd(chain, REPORTS).error()).isEqualTo("its user ann was removed");
    assertThat(jobs.awaitEnd(other, LIMIT).phase()).isEqualTo(JobPhase.DONE);
    jobs.world.sim.runFor(REPORTS);
    assertThat(jobs.paths()).noneMatch(path -> path.contains("ann"));
    assertThat(jobs.world.disksAreEmpty()).isTrue();
  }

  @Test
  void aRegistryThatLacksTheListEndsNoJob() {
    String job = submit("ann", "a", "/small");
    jobs.world.users.update(List.of(), false);
    assertThat(jobs.awaitEnd(job, LIMIT).phase()).isEqualTo(JobPhase.DONE);
  }

  @Test
  void onlyWorkersWithASandboxGetTheTasks() {
    jobs.world.noSandbox.put("n2", "bwrap is missing");
    jobs.world.noSandbox.put("n3", "bwrap is missing");
    jobs.world.sim.runFor(REPORTS);
    String job = submit("ann", "a", "/large");
    jobs.world.sim.runFor(REPORTS);
    assertThat(jobs.world.workers())
        .filteredOn(node -> !MapReduceWorld.inside(jobs.world.disk(node)).isEmpty())
        .containsExactly("n1");

    jobs.world.noSandbox.put("n1", "no namespaces");
    assertThat(jobs.awaitEnd(job, LIMIT).error()).endsWith("a user's job; on n1: no namespaces");
    assertThatThrownBy(() -> submit("ann", "b", "/small"))
        .hasMessageContaining("no worker can make the sandbox");
    jobs.ask(client -> client.submit("of-admin", OneOwner.spec("/small", "/out")));
    assertThat(jobs.awaitEnd("of-admin", LIMIT).phase()).isEqualTo(JobPhase.DONE);
  }

  @Test
  void aKeyBelongsToItsUser() {
    Map<String, String> key = Map.of(JobKey.NAME, "today");
    assertThat(submit("ann", "a", "/small", key).job()).isEqualTo(id("ann", "a"));
    assertThat(submit("bob", "a", "/small", key).job()).isEqualTo(id("bob", "a"));
    assertThatThrownBy(() -> submit("ann", "b", "/small", key))
        .hasMessageContaining("belongs to the job ann__a");
  }

  /** The table keeps a key for all users, so it would drop the second user's rows. */
  @Test
  void twoUsersCannotWriteOneOutputUnderOneKey() {
    Map<String, String> key = Map.of(JobKey.NAME, "today");
    jobs.awaitEnd(submit("ann", "a", "/small", key).job(), LIMIT);
    JobSpec other = OneOwner.spec("/large", "/ann/a").withParameters(key);
    assertThatThrownBy(() -> jobs.ask(client -> client.submit("of-admin", other)))
        .hasMessageContaining("another user's work for this output has the key 'today'");
  }

  @Test
  void anotherUsersFolderIsNoOutput() {
    JobSpec spec = OneOwner.spec("/small", "/bob/out");
    assertThatThrownBy(() -> jobs.ask(client -> client.submit(id("ann", "a"), spec)))
        .hasMessageContaining("ann may not write /bob/out, only /ann");
  }

  /** A worker first puts its disk in order. */
  @Test
  void aNewRegistryFirstHearsTheWorkers() {
    for (String node : jobs.world.workers()) {
      jobs.world.noSandbox.put(node, "bwrap is missing");
      jobs.world.sim.node(node).slowDown(MapReduceWorld.DISK_DISPATCHER, Duration.ofMillis(150));
    }

    assertThatThrownBy(() -> submit("ann", "a", "/small"))
        .hasMessageContaining("no worker can make the sandbox");
  }

  private void hangTasks() {
    jobs.world.withDurations(random -> Duration.ofMinutes(50));
  }

  private JobPhase phase(String user, String name) {
    return jobs.ask(client -> client.status(id(user, name))).phase();
  }

  @Test
  void aLoopOfSubmissionsLeavesPlacesAndTheNextTurnToOthers() {
    jobs.world.users.update(List.of(ANN, BOB, user("eve")));
    hangTasks();
    List.of("a", "b", "c").forEach(name -> submit("eve", name, "/small"));
    for (int job = 0; job < 3 + 8; job++) {
      submit("ann", "j" + job, "/small");
    }
    assertThatThrownBy(() -> submit("ann", "more", "/small"))
        .hasMessageContaining("ann is 8 of the 12 places in the queue");
    submit("bob", "a", "/small");
    jobs.ask(client -> client.kill(id("ann", "j0")));
    jobs.world.sim.runFor(REPORTS);
    assertThat(phase("bob", "a")).isEqualTo(JobPhase.MAPPING);
    assertThat(phase("ann", "j3")).isEqualTo(JobPhase.WAITING);
  }

  @Test
  void aUsersFirstChainGetsADriverThoughAnothersHaveAll() {
    jobs.close();
    jobs =
        new OneOwner(
            disks.resolve("more"),
            "UsersJobsTest",
            MapReduceWorld.SHORT_TIMES + "troupe.mapreduce.jobs-at-once = 32");
    jobs.world.users.update(List.of(ANN, BOB));
    jobs.putText("/small", 600);
    hangTasks();
    Map<String, String> chain = Map.of(ChainJob.CLASS, "Copies");
    int drivers = 4 * jobs.world.workers().size();
    for (int number = 0; number < drivers; number++) {
      submit("ann", "c" + number, "/small", chain);
    }
    assertThat(submit("ann", "more", "/small", chain).workers()).isZero();
    assertThat(submit("bob", "a", "/small", chain).workers()).isOne();
  }

  @Test
  void tasksThatHangGiveWayAndDoNotFailForIt() {
    hangTasks();
    String hanging = submit("ann", "a", "/large");
    jobs.world.sim.runFor(REPORTS);
    jobs.world.withDurations(random -> Duration.ofMillis(300));
    String other = submit("bob", "a", "/small");
    jobs.world.sim.runFor(Duration.ofSeconds(29));
    assertThat(ran("bob")).isZero();
    assertThat(jobs.awaitEnd(other, Duration.ofSeconds(70)).phase()).isEqualTo(JobPhase.DONE);
    assertThat(jobs.ask(client -> client.status(hanging)).failures()).isZero();
  }

  /** Returns bob's job, whose reduce tasks have their input when all slots have gone to ann. */
  private String reduceBehindTasksThatHang(String hangingInput) {
    jobs.world.delay(
        attempt ->
            attempt.job().startsWith("ann__")
                ? Duration.ofMinutes(50)
                : Duration.ofSeconds(attempt.task().kind() == TaskId.Kind.MAP ? 1 : 0));
    String other = submit("bob", "a", "/small", Map.of("job.backup-tasks", "false")).job();
    submit("ann", "a", hangingInput, Map.of("job.backup-tasks", "false"));
    return other;
  }

  @Test
  void reduceTasksGetTheSlotsOfTasksThatHangOnTheirWorkers() {
    String other = reduceBehindTasksThatHang("/large");
    assertThat(jobs.awaitEnd(other, Duration.ofMinutes(5)).phase()).isEqualTo(JobPhase.DONE);
    assertThat(jobs.ask(client -> client.status(id("ann", "a"))).failures()).isZero();
  }
}
