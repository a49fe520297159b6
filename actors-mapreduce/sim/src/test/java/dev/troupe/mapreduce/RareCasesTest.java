package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cases that few seeds reach, as scripts: any change of the protocol shifts a seed's run. */
class RareCasesTest {

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration TASK = Duration.ofMillis(100);

  @TempDir Path disks;
  @AutoClose private OneOwner jobs;
  private Sim sim;
  private String text;

  @BeforeEach
  void start() {
    jobs = new OneOwner(disks, "RareCasesTest");
    jobs.world.withDurations(random -> TASK);
    sim = jobs.world.sim;
    sim.runFor(Duration.ofSeconds(1));
    text = jobs.putText("/text", 3_000);
    jobs.putText("/short", 20);
  }

  private static JobSpec spec(String job, String input) {
    return JobBuilder.describe(
        new Places(), List.of(input), "/" + job, Map.of("job.reducers", "1"), Optional.empty());
  }

  private JobStatus submit(String job, String input) {
    return jobs.ask(client -> client.submit(job, spec(job, input)));
  }

  private void awaitDone(String job) {
    assertThat(jobs.awaitEnd(job, LIMIT).phase()).isEqualTo(JobPhase.DONE);
  }

  private void awaitEachLineAndWordOnce() {
    JobStatus end = jobs.awaitEnd("job", LIMIT);
    assertThat(end.error()).isEmpty();
    assertThat(end.counters()).containsEntry(Counters.MAP_INPUT_RECORDS, text.lines().count());
    String part = new String(jobs.world.store.read("/job/part-r-00000"), UTF_8);
    List<String> found =
        part.lines()
            .flatMap(
                line -> {
                  String[] wordAndPlaces = line.split("\\s", -1);
                  return Collections.nCopies(wordAndPlaces.length - 1, wordAndPlaces[0]).stream();
                })
            .toList();
    assertThat(found).isEqualTo(Arrays.stream(text.split("\\s")).sorted().toList());
  }

  /** The folder of the first map output that the node has, as soon as it has one. */
  private Path awaitOutput(String node) {
    Path outputs = jobs.world.disk(node).resolve("job/outputs");
    sim.runUntil(() -> !MapReduceWorld.inside(outputs).isEmpty(), LIMIT);
    return MapReduceWorld.inside(outputs).get(0);
  }

  private static void restart(SimNode node) {
    node.crash();
    node.restart();
  }

  // ---- map output

  /** A restarted worker offers the output of a backup task that had lost. */
  @Test
  void outputThatTwoNodesOfferIsTakenOnce() throws IOException {
    submit("job", "/text");
    Path output = awaitOutput("n2");
    sim.node("n3").crash();
    Path copy = jobs.world.disk("n3").resolve("job/outputs").resolve(output.getFileName());
    Files.createDirectories(copy);
    for (Path file : MapReduceWorld.inside(output)) {
      Files.copy(file, copy.resolve(file.getFileName()));
    }
    sim.node("n3").restart();
    awaitEachLineAndWordOnce();
  }

  /** A restarted worker offers output that no journal knows, and all reduce tasks take it. */
  @Test
  void aJobWaitsForAMapTaskThatOnlyItsReducersHaveSeen() {
    submit("job", "/text");
    String unreported = awaitOutput("n3").getFileName().toString();
    restart(sim.node("n3"));
    jobs.world.delay(id -> Duration.ofSeconds(unreported.equals(id.task() + "-0") ? 10 : 0));
    sim.runUntil(() -> jobs.world.ran.stream().anyMatch(RareCasesTest::reduces), LIMIT);
    assertThat(jobs.world.ran).filteredOn(id -> unreported.equals(id.task() + "-0")).hasSize(1);
    awaitEachLineAndWordOnce();
  }

  private static boolean reduces(AttemptId attempt) {
    return attempt.task().kind() == TaskId.Kind.REDUCE;
  }

  /** Their output is lost when the reduce task has it already, so they do not finish again. */
  @Test
  void whatLostMapTasksHaveCountedStaysTheJobs() {
    boolean[] reducing = {false};
    jobs.world.delay(
        id -> {
          reducing[0] |= reduces(id);
          return Duration.ofSeconds(reduces(id) ? 6 : reducing[0] ? 3_000 : 0);
        });
    int maps = submit("job", "/text").maps().total();
    sim.runUntil(() -> reducing[0], LIMIT);
    boolean onN3 = Files.exists(jobs.world.disk("n3").resolve("job/attempts/reduce-0-0"));
    sim.node(onN3 ? "n2" : "n3").crash();
    sim.runFor(Duration.ofSeconds(4));
    assertThat(jobs.ask(client -> client.status("job")).maps().done()).isLessThan(maps);
    awaitEachLineAndWordOnce();
  }

  // ---- failed writes of the masters' journal

  /** It would otherwise replay its events onto the state that it had before. */
  @Test
  void anActorWhoseWriteHasFailedBeginsWithAnEmptyState() {
    submit("first", "/short");
    awaitDone("first");
    sim.runFor(Duration.ofSeconds(1));
    sim.node("n1").disk().failNext(1);
    submit("second", "/short");
    assertThat(jobs.ask(MapReduceClient::list))
        .extracting(JobStatus::job)
        .containsExactly("second", "first");
  }

  /** Every other failed write is in the journal all the same, so this takes several jobs. */
  @Test
  void aCoordinatorWhoseWriteHasFailedStillTellsTheEnd() {
    for (int i = 0; i < 8; i++) {
      String job = "job" + i;
      submit(job, "/short");
      sim.runUntil(() -> jobs.world.store.exists("/" + job), LIMIT);
      sim.node("n1").disk().failNext(1);
      awaitDone(job);
    }
  }

  /** The second job waits through the restart, and starts its coordinator before the others. */
  @Test
  void aRestartedRegistryStartsEachCoordinatorOnce() {
    jobs.world.delay(id -> Duration.ofSeconds(1));
    submit("first", "/short");
    sim.runFor(TASK);
    sim.node("n1").disk().failNext(1);
    MapReduceWorld.ask(
        sim.node("owner"),
        client -> {
          var unused = client.submit("second", spec("second", "/short"));
          return client.kill("first");
        },
        (s, f) -> {});
    sim.runFor(TASK.multipliedBy(3));

    assertThat(sim.node("n1").system().printTree()).containsOnlyOnce(" coordinator-1-");
    awaitDone("second");
  }

  // ---- clients

  @Test
  void aClientTakesNoAnswerToItsEarlierLife() {
    submit("first", "/short");
    submit("second", "/short");
    restart(sim.node("owner"));
    sim.runFor(TASK);
    sim.network().clog("n1", "owner");
    MapReduceWorld.ask(sim.node("owner"), client -> client.status("first"), (s, f) -> {});
    sim.runFor(TASK);
    restart(sim.node("owner"));
    sim.runFor(TASK);
    sim.network().cutOneWay("owner", "n1");
    sim.schedule(TASK, () -> sim.network().unclog("n1", "owner"));
    sim.schedule(TASK.multipliedBy(3), sim.network()::heal);
    assertThat(jobs.ask(client -> client.status("second")).job()).isEqualTo("second");
  }
}
