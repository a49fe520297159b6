package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.migration.CoordinatorSnapshot;
import dev.troupe.mapreduce.protocol.MapReduceEvent;
import dev.troupe.mapreduce.protocol.MapReduceEvent.CoordinatorBegan;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobFinished;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobStarted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.MapFinished;
import dev.troupe.mapreduce.protocol.MapReduceEvent.ReduceFinished;
import dev.troupe.mapreduce.protocol.MastersBehavior;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.net.Address;
import dev.troupe.testkit.sim.SimNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A registry opens journals of format 2 that have an unfinished job with three reduce tasks. */
class RestartedJobTest {
  private static final String JOB = "job";
  private static final int REDUCERS = 3;
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Map<String, Long> COUNTED = Map.of("counted", 1L);
  private static final MapFinished MAPPED =
      new MapFinished(
          0, 0, new Address("n2", "host", 1, "worker"), new long[REDUCERS], new TreeMap<>(COUNTED));

  @TempDir Path disks;
  private OneOwner jobs;

  /** Writes events, and a snapshot behind them unless that is null. */
  private static final class Writer extends MastersBehavior<Done, MapReduceEvent, String> {
    private final List<MapReduceEvent> events;
    private final CoordinatorSnapshot snapshot;

    Writer(
        ActorContext<Done> context,
        String id,
        List<MapReduceEvent> events,
        CoordinatorSnapshot snapshot) {
      super(context, Done.class, id);
      this.events = events;
      this.snapshot = snapshot;
      context.getSelf().tell(Done.done());
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public EventHandler<String, MapReduceEvent> eventHandler() {
      return (state, event) -> state;
    }

    @Override
    public boolean shouldSnapshot(String state, MapReduceEvent event, long number) {
      return snapshot != null;
    }

    @Override
    public SnapshotAdapter<String> snapshotAdapter() {
      return snapshots(state -> snapshot, saved -> "");
    }

    @Override
    public CommandHandler<Done, MapReduceEvent, String> commandHandler() {
      return releasing((state, done) -> Effect().persist(events));
    }
  }

  @BeforeEach
  void acceptTheJob() {
    jobs = new OneOwner(disks, "RestartedJobTest");
    int length = jobs.putText("/text", 100).length();
    jobs.world.sim.runFor(Duration.ofSeconds(1));
    List<Split> splits = List.of(new Split("/text", 0, length, length));
    JobAccepted accepted =
        new JobAccepted(JOB, OneOwner.spec("/text", "/out"), splits, 1, 0, null, 0);
    write("mapreduce-registry", List.of(accepted, new JobStarted(JOB, 0, null)), null);
  }

  @AfterEach
  void close() {
    jobs.close();
  }

  private void write(String id, List<MapReduceEvent> events, CoordinatorSnapshot snapshot) {
    jobs.world
        .sim
        .node("n1")
        .system()
        .systemActorOf(
            Behaviors.<Done>setup(context -> new Writer(context, id, events, snapshot).guarded()),
            id,
            Props.empty());
    jobs.world.sim.runFor(Duration.ofSeconds(1));
  }

  private List<ReduceFinished> putParts(String folder, int count) {
    List<ReduceFinished> reduces = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      jobs.world.store.put(folder + "/part-r-0000" + i, "first run".getBytes(UTF_8));
      reduces.add(new ReduceFinished(i, new TreeMap<>(COUNTED)));
    }
    return reduces;
  }

  private void journal(String job, List<? extends MapReduceEvent> later) {
    List<MapReduceEvent> events = new ArrayList<>(List.of(new CoordinatorBegan(job), MAPPED));
    events.addAll(later);
    write("mapreduce-coordinator-0", events, null);
  }

  /** Each worker has sound output of the map task, in which all partitions are empty. */
  private void upgrade() throws IOException {
    ByteBuffer lengths = ByteBuffer.allocate(8 + 8 * REDUCERS).putInt(REDUCERS);
    CRC32C sum = new CRC32C();
    sum.update(lengths.array(), 0, lengths.capacity() - 4);
    lengths.putInt(lengths.capacity() - 4, (int) sum.getValue());
    List<SimNode> nodes = jobs.world.workers().stream().map(jobs.world.sim::node).toList();
    nodes.forEach(SimNode::crash);
    for (SimNode node : nodes) {
      Path kept = jobs.world.disk(node.name()).resolve(JOB + "/outputs/map-00000-0");
      Files.write(Files.createDirectories(kept).resolve("lengths"), lengths.array());
      Files.createFile(kept.resolve("output"));
    }
    nodes.forEach(SimNode::restart);
  }

  private List<String> parts(String folder) {
    return jobs.world.store.below(folder).values().stream()
        .map(bytes -> new String(bytes, UTF_8))
        .toList();
  }

  private void assertRunsAgain() {
    JobStatus end = jobs.awaitEnd(JOB, LIMIT);
    assertThat(end.phase()).isEqualTo(JobPhase.DONE);
    assertThat(end.counters()).doesNotContainKey("counted");
    jobs.ask(client -> client.submit("fresh", OneOwner.spec("/text", "/fresh")));
    jobs.awaitEnd("fresh", LIMIT);
    assertThat(parts("/out")).hasSize(REDUCERS).isEqualTo(parts("/fresh"));
  }

  private void assertFirstRunStands() {
    JobStatus end = jobs.awaitEnd(JOB, LIMIT);
    assertThat(end.phase()).isEqualTo(JobPhase.DONE);
    assertThat(end.counters()).containsEntry("counted", 1L + REDUCERS);
    assertThat(parts("/out")).hasSize(REDUCERS).containsOnly("first run");
    assertThat(jobs.world.ran).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void nothingOfAnUnfinishedRunReachesTheResultThoughTheRegistryCrashes(int tasksBeforeCrash)
      throws IOException {
    journal(JOB, putParts(JobPaths.output(JOB), REDUCERS - 1));
    upgrade();
    jobs.world.sim.runUntil(() -> jobs.world.ran.size() >= tasksBeforeCrash, LIMIT);
    jobs.world.sim.node("n1").crash();
    jobs.world.sim.node("n1").restart();

    assertRunsAgain();
  }

  @Test
  void noTaskRunsWhileTheClusterCanGoBack() throws IOException {
    jobs.world.clusterVersion = 6;
    journal(JOB, putParts(JobPaths.output(JOB), REDUCERS - 1));
    upgrade();
    jobs.world.sim.runFor(LIMIT);
    assertThat(jobs.world.ran).isEmpty();
    assertThat(parts(JobPaths.output(JOB))).hasSize(REDUCERS - 1).containsOnly("first run");

    jobs.world.clusterVersion = 7;
    assertRunsAgain();
  }

  @Test
  void theEndOfTheCoordinatorsEarlierJobIsNotThisOnes() throws IOException {
    journal("earlier", List.of(new JobFinished("", 2)));
    upgrade();

    assertRunsAgain();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCommitGoesOn(boolean moved) throws IOException {
    journal(JOB, putParts(moved ? "/out" : JobPaths.output(JOB), REDUCERS));
    upgrade();

    assertFirstRunStands();
  }

  @Test
  void soDoesOneInASnapshot() throws IOException {
    List<ReduceFinished> reduces = putParts("/out", REDUCERS);
    write(
        "mapreduce-coordinator-0",
        List.of(new CoordinatorBegan(JOB)),
        new CoordinatorSnapshot(JOB, 0, List.of(), List.of(MAPPED), reduces, List.of(), 0, null));
    upgrade();

    assertFirstRunStands();
  }

  @Test
  void aFailureStands() throws IOException {
    journal(JOB, List.of(new JobFinished("it throws", 2)));
    upgrade();

    assertThat(jobs.awaitEnd(JOB, LIMIT).error()).isEqualTo("it throws");
    assertThat(jobs.world.ran).isEmpty();
  }
}
