package dev.troupe.mapreduce;

import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.net.sim.TwoPaths;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.JournalStalls;
import dev.troupe.testkit.sim.Nemesis;
import dev.troupe.testkit.sim.NemesisPlan;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.Simulation;
import dev.troupe.testkit.sim.UsualFaults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.annotation.InternalApi;

/**
 * Plays whole runs of MapReduce, each decided by a seed: the real registry, coordinators, workers
 * and engine, and all that can go wrong. Jobs come while it does; then, in quiet, each must end,
 * with the output of its sequential run or with its own mistake, and leave nothing behind. After
 * that, {@link TableRuns} change one table under the same faults, and {@link ChainRuns} lose their
 * drivers.
 */
@InternalApi
public final class MapReduceSimulation implements Simulation<CountedReport> {

  /** Nodes with a worker, unless {@link #withNodes} says otherwise; the first coordinates, too. */
  public static final int WORKERS = 4;

  /** Virtual time in which things go wrong. */
  public static final Duration FAULTS = Duration.ofSeconds(10);

  /** The masters take 25 times as many, which a small flood still exceeds. */
  static final String SMALL_STASH = "pekko.persistence.typed.stash-capacity = 4\n";

  private static final int MIN_WORKERS = 2;
  private static final int MAX_WORKERS = 100;
  private static final int PATH_LENGTH = 120;
  private static final List<JobKind> KINDS = List.of(JobKind.values());
  private static final List<String> OWNERS = List.of("owner1", "owner2");
  private static final Duration JOB_EVERY = Duration.ofMillis(1_300);
  private static final Duration CHECK_EVERY = Duration.ofMillis(200);
  private static final Duration LAST_JOB = Duration.ofMinutes(2);
  private static final Duration CLEAN_UP = Duration.ofSeconds(30);

  private final int workers;
  private final String replay;
  private final Consumer<String> trace;

  /**
   * @param replay the command that replays a run, as {@link
   *     dev.troupe.testkit.sim.SimSettings#withReplayHint} takes it
   */
  public MapReduceSimulation(String replay) {
    this(WORKERS, replay, null);
  }

  private MapReduceSimulation(int workers, String replay, Consumer<String> trace) {
    this.workers = workers;
    this.replay = replay;
    this.trace = trace;
  }

  @Override
  public MapReduceSimulation tracedTo(Consumer<String> listener) {
    return new MapReduceSimulation(workers, replay, listener);
  }

  /**
   * The same with so many workers. Jobs grow with them, and so does the number of faults.
   *
   * @throws IllegalArgumentException if they are too few or too many
   */
  public MapReduceSimulation withNodes(int nodes) {
    if (nodes < MIN_WORKERS || nodes > MAX_WORKERS) {
      throw new IllegalArgumentException(
          "must be %s to %s, not %s".formatted(MIN_WORKERS, MAX_WORKERS, nodes));
    }
    return new MapReduceSimulation(nodes, replay, trace);
  }

  /** One run. */
  private static final class Run {
    final MapReduceWorld world;
    final Sim sim;
    final JobJudge judge;
    final Owners owners;
    final WorkerDamage damage;

    /** How many times as large as the usual run it is. */
    final double scale;

    Run(MapReduceWorld world) {
      this.world = world;
      this.sim = world.sim;
      this.judge = new JobJudge(world.store, sim);
      this.owners = new Owners(sim, judge);
      this.damage = new WorkerDamage(world);
      this.scale = (double) world.workers().size() / WORKERS;
    }
  }

  @Override
  public CountedReport run(long seed) {
    // Of one process alone. Messages name it, and longer ones take longer, so its length is
    // always the same.
    Path disks =
        Path.of(
            System.getProperty("java.io.tmpdir"),
            String.format(
                Locale.ROOT, "troupe-sim-mapreduce-%010d-%d", ProcessHandle.current().pid(), seed));
    boolean oneMachine = seed % 4 == 1;
    if (oneMachine) {
      // Every batch names it then, so the length must not depend on the temporary folder either.
      disks = Path.of(disks + "-".repeat(Math.max(0, PATH_LENGTH - disks.toString().length())));
    }
    String settings = oneMachine ? MapReduceWorld.ONE_MACHINE : MapReduceWorld.SHORT_TIMES;
    try (MapReduceWorld world =
        new MapReduceWorld(seed, workers, OWNERS, disks, replay, settings + SMALL_STASH)) {
      world.withDurations(MapReduceSimulation::duration);
      if (trace != null) {
        world.sim.traceTo(trace);
      }
      Run run = new Run(world);
      trouble(run);
      quiet(run);
      Counts tables = new TableRuns(world, OWNERS, run.damage).play();
      Counts chains = new ChainRuns(world, OWNERS).play();
      awaitCleanUp(run);
      return report(run, tables.plus(chains));
    }
  }

  /** Some machines are slow, and some tasks hang. */
  private static Duration duration(RandomGenerator random) {
    long longest = random.nextInt(15) == 0 ? 6_000 : 250;
    return Duration.ofMillis(random.nextLong(1, longest));
  }

  /** The usual faults are those of the usual number of nodes; these strike as often at the rest. */
  private static Optional<Nemesis> furtherFaults(Run run) {
    int workers = run.world.workers().size();
    if (workers <= WORKERS) {
      return Optional.empty();
    }
    Duration every = Duration.ofMillis(400).multipliedBy(WORKERS).dividedBy(workers - WORKERS);
    return Optional.of(
        run.sim.nemesis(
            NemesisPlan.all().every(every, Duration.ofMillis(1_500)).atMostDown(workers / 2)));
  }

  static JournalStalls stalls(MapReduceWorld world) {
    return new JournalStalls(
        world.sim,
        world.workers().subList(0, 1),
        List.of(MapReduceActors.REGISTRY),
        JournalStalls.SMALL_FLOOD);
  }

  private static void trouble(Run run) {
    Sim sim = run.sim;
    sim.every(CHECK_EVERY, run.owners::check);
    UsualFaults faults = UsualFaults.begin(sim);
    Optional<Nemesis> further = furtherFaults(run);
    TwoPaths paths = TwoPaths.begin(sim);
    JournalStalls stalls = stalls(run.world).begin();
    List<Cancellable> events =
        List.of(
            sim.events("jobs", JOB_EVERY, () -> submit(run)),
            sim.events("disks", Duration.ofMillis((long) (700 / run.scale)), run.damage::strike));
    sim.runFor(FAULTS);
    events.forEach(Cancellable::cancel);
    faults.stop();
    further.ifPresent(Nemesis::stop);
    paths.stop();
    stalls.stop();
    run.world.trouble.heal();
  }

  /** The next kind of job, some of them by two owners. */
  private static void submit(Run run) {
    RandomGenerator random = run.sim.random();
    int number = (int) (run.sim.now().toMillis() / JOB_EVERY.toMillis());
    String id = "job" + number;
    JobKind kind = KINDS.get(Math.floorMod(number + run.sim.seed(), KINDS.size()));
    run.sim.trace("JOB " + id + " " + kind);
    PlannedJob job =
        PlannedJob.draw(id, kind, run.scale, run.world.store, run.world.scratch(id), random);
    run.judge.expect(job);
    int first = random.nextInt(OWNERS.size());
    boolean twice = random.nextInt(3) == 0;
    run.owners.want(job, run.sim.node(OWNERS.get(first)));
    if (twice) {
      run.owners.want(job, run.sim.node(OWNERS.get((first + 1) % OWNERS.size())));
    }
  }

  private static void quiet(Run run) {
    Sim sim = run.sim;
    sim.runUntil("every job ends", run.owners::areDone, LAST_JOB);
    awaitCleanUp(run);
    List<JobStatus> all = new ArrayList<>();
    MapReduceWorld.ask(
        sim.node(OWNERS.get(0)),
        MapReduceClient::list,
        (jobs, failure) -> all.addAll(jobs == null ? List.of() : jobs));
    sim.runUntil(
        "all jobs are listed", () -> all.size() >= run.judge.jobs().size(), Duration.ofSeconds(10));
    List<String> ids = all.stream().map(JobStatus::job).sorted().toList();
    if (!ids.equals(List.copyOf(run.judge.jobs().keySet()))) {
      throw sim.failure(Rule.ACCEPTED, "the jobs are " + ids);
    }
  }

  private static void awaitCleanUp(Run run) {
    run.sim.runUntil(
        "nothing of a job is left on workers' disks", run.world::disksAreEmpty, CLEAN_UP);
    run.sim.runUntil(
        "nothing but its output and its skipped records is left of a job in the file system",
        () ->
            run.world.store.names(JobPaths.ROOT).stream()
                .allMatch(name -> JobPaths.skippedBy(name).isPresent()),
        CLEAN_UP);
  }

  private static CountedReport report(Run run, Counts later) {
    long done = KINDS.stream().mapToLong(kind -> run.judge.ended(kind, JobPhase.DONE)).sum();
    Counts exercised =
        run.world
            .watch
            .exercised()
            .plus(run.damage.exercised())
            .plus(later)
            .with("submissions repeated", run.owners.submissions() - run.judge.jobs().size())
            .with("jobs that failed as they must", run.judge.ended(JobKind.FAILS, JobPhase.FAILED))
            .with("map-only jobs done", run.judge.ended(JobKind.MAP_ONLY, JobPhase.DONE))
            .with(
                "jobs over nested and packed files done",
                run.judge.ended(JobKind.FOLDER, JobPhase.DONE))
            .with("jobs killed", run.judge.ended(JobKind.KILLED, JobPhase.FAILED));
    return CountedReport.of(
        run.sim, run.judge.jobs().size(), (int) done, group -> group.equals("jobs"), exercised);
  }
}
