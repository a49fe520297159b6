package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.testkit.sim.Sim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.pekko.annotation.InternalApi;

/**
 * The paper's experiments with backup tasks (§5.4) and killed workers (§5.5), in virtual time: a
 * job on real workers with the default settings, whose tasks take about ten seconds. Its output is
 * compared with that of one thread.
 */
@InternalApi
public final class PaperFigures {

  /** How many times as long a task takes on the slow worker. */
  public static final int SLOWER = 20;

  private static final int SLOTS = 2;
  private static final int WAVES_OF_MAP_TASKS = 5;
  private static final Duration TASK = Duration.ofSeconds(10);
  private static final String JOB = "job";
  private static final String OWNER = "owner";

  /** What happens in a run. */
  public enum Case {
    NORMAL("all workers are well"),
    SLOW_WORKER("one slow worker"),
    SLOW_WORKER_WITHOUT_BACKUPS("one slow worker, no backup tasks"),
    TENTH_KILLED("a tenth of the workers killed");

    private final String text;

    Case(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  /**
   * What a run has taken.
   *
   * @param time from the job's acceptance to its end
   * @param tasks map and reduce tasks
   * @param fetches requests of reduce tasks for map output
   */
  public record Result(Duration time, int tasks, long attempts, int fetches) {}

  private PaperFigures() {}

  /**
   * Runs one case.
   *
   * @param workers at least ten
   * @throws AssertionError if the job does not end with the right output
   */
  public static Result run(Case which, int workers) throws IOException {
    String settings = "troupe.mapreduce.slots = " + SLOTS;
    if (which == Case.SLOW_WORKER_WITHOUT_BACKUPS) {
      settings +=
          "\ntroupe.mapreduce { backup-factor = 1e6, slow-factor = 1e6, stall-timeout = 1d }";
    }
    Path disks = Files.createTempDirectory("troupe-sim-mapreduce");
    try (MapReduceWorld world =
        new MapReduceWorld(
            1, workers, List.of(OWNER), disks, "./troupe sim mapreduce --figures", settings)) {
      return run(which, world);
    }
  }

  private static Result run(Case which, MapReduceWorld world) {
    Sim sim = world.sim;
    List<String> workers = world.workers();
    boolean slow = which == Case.SLOW_WORKER || which == Case.SLOW_WORKER_WITHOUT_BACKUPS;
    world.withDurationsByNode(
        (node, random) ->
            Duration.ofMillis(TASK.toMillis() * random.nextLong(80, 121) / 100)
                .multipliedBy(slow && node.equals(workers.get(1)) ? SLOWER : 1));
    JobJudge judge = new JobJudge(world.store, sim);
    Owners owners = new Owners(sim, judge);
    PlannedJob job = plan(world);
    judge.expect(job);
    sim.runFor(Duration.ofSeconds(2));
    owners.want(job, sim.node(OWNER));
    sim.every(Duration.ofMillis(500), owners::check);
    if (which == Case.TENTH_KILLED) {
      sim.runFor(TASK.multipliedBy(WAVES_OF_MAP_TASKS).dividedBy(2));
      // For good, with their map output: the paper's workers start again at once.
      workers.stream().skip(1).limit(workers.size() / 10).forEach(node -> sim.node(node).crash());
    }
    sim.runUntil("the job ends", owners::areDone, Duration.ofHours(1));
    JobStatus end = judge.end(JOB);
    return new Result(
        Duration.ofMillis(end.endedMillis() - end.acceptedMillis()),
        end.maps().total() + end.reduces().total(),
        world.watch.exercised().byName().get("attempts"),
        world.watch.fetches());
  }

  /** A reduce task for each worker, and a chunk of text for each map task. */
  private static PlannedJob plan(MapReduceWorld world) {
    int workers = world.workers().size();
    int bytes = workers * SLOTS * WAVES_OF_MAP_TASKS * MapReduceWorld.CHUNK;
    RandomGenerator random = world.sim.random();
    StringBuilder text = new StringBuilder();
    while (text.length() < bytes) {
      text.append(random.nextInt(1_000)).append(random.nextInt(8) == 0 ? '\n' : ' ');
    }
    world.store.put("/in/text", text.substring(0, bytes).getBytes(UTF_8));
    Map<String, String> parameters =
        Map.of("job.reducers", "" + workers, "job.split-bytes", "" + MapReduceWorld.CHUNK);
    JobSpec spec =
        JobBuilder.describe(new Places(), List.of("/in"), "/out", parameters, Optional.empty());
    return new PlannedJob(
        JOB,
        JobKind.PLACES,
        spec,
        Sequential.run(new Places(), "/in", parameters, world.store, world.scratch(JOB)));
  }
}
