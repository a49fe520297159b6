package dev.troupe.mapreduce;

import dev.troupe.gfs.FileChunk;
import dev.troupe.mapreduce.MapReduceEvent.MapFinished;
import dev.troupe.mapreduce.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.MapReduceMessage.Settle;
import dev.troupe.mapreduce.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.MapReduceRules.Assignment;
import dev.troupe.mapreduce.MapReduceRules.Waiting;
import dev.troupe.mapreduce.TaskTable.Attempt;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Gives a coordinator's tasks to workers (§3.1, step 2). What it knows is gone with the
 * coordinator's crash, and comes back with the workers' reports.
 */
final class Scheduler {

  /** Attempts of one life of the coordinator have numbers that those of another do not reach. */
  static final int NUMBERS_OF_A_LIFE = 10_000;

  private final CoordinatorSetup setup;
  private final WorkerTable workers = new WorkerTable();
  private final TaskTable tasks = new TaskTable();
  private final Set<TaskId> moving = new TreeSet<>();

  /** Nodes that were lost, since when. Output on their disks may come back with them. */
  private final Map<String, Long> lost = new TreeMap<>();

  /** Nodes that hold each split; null until the file system has told. */
  private List<Set<String>> near;

  Scheduler(CoordinatorSetup setup) {
    this.setup = setup;
  }

  /** The coordinator has just begun, or begun again. */
  void begin() {
    workers.forgetAll();
    tasks.forgetAll();
    moving.clear();
    lost.clear();
    near = null;
  }

  void placed(Map<String, List<FileChunk>> chunks) {
    near =
        setup.splits().stream()
            .map(split -> MapReduceRules.near(split, chunks.getOrDefault(split.path(), List.of())))
            .toList();
  }

  boolean isNear(int map, String node) {
    return near != null && near.get(map).contains(node);
  }

  private long now() {
    return setup.clock().monotonicNanos();
  }

  // ---- workers

  /** Takes what a worker tells of itself; false if that is old. */
  boolean take(WorkerReport report) {
    long now = now();
    if (!workers.take(report, now)) {
      return false;
    }
    lost.remove(report.worker().node());
    Set<AttemptId> told = new HashSet<>();
    report.attempts().forEach(attempt -> told.add(attempt.id()));
    Duration patience = setup.settings().heartbeatInterval().multipliedBy(2);
    tasks.end(
        attempt ->
            attempt.worker.node().equals(report.worker().node())
                && (attempt.life != report.life()
                    || (!told.contains(attempt.id)
                        && (attempt.isSeen() || now - attempt.sinceNanos() > patience.toNanos()))));
    return true;
  }

  void seen(AttemptReport attempt, WorkerReport report) {
    tasks.seen(attempt, report.worker(), report.life(), now());
  }

  List<String> silentNodes() {
    return workers.silent(now(), setup.settings().workerTimeout());
  }

  /** Whether its worker has missed a report; a hint that the node has failed is true then. */
  boolean isQuiet(String node) {
    return workers
        .silent(now(), setup.settings().heartbeatInterval().multipliedBy(2))
        .contains(node);
  }

  /** What its worker did is to be done elsewhere (§3.3). */
  void nodeLost(String node) {
    workers.forget(node);
    tasks.end(attempt -> attempt.worker.node().equals(node));
    lost.putIfAbsent(node, now());
  }

  /** Lost nodes that have not come back in time; each is named once. */
  List<String> nodesGivenUp() {
    long latest = now() - setup.settings().returnTimeout().toNanos();
    List<String> nodes =
        lost.entrySet().stream()
            .filter(node -> node.getValue() <= latest)
            .map(Map.Entry::getKey)
            .toList();
    nodes.forEach(lost::remove);
    return nodes;
  }

  // ---- attempts that end

  void finished(AttemptId attempt) {
    tasks.of(attempt.task()).stream()
        .filter(other -> !other.id.equals(attempt))
        .forEach(other -> settle(other.worker, other.id, false));
    tasks.of(attempt.task()).stream()
        .filter(same -> same.id.equals(attempt))
        .forEach(same -> settle(same.worker, attempt, true));
    tasks.finished(attempt, now());
  }

  void failed(AttemptId attempt, Address worker) {
    tasks.failed(attempt, worker.node());
    settle(worker, attempt, false);
  }

  void settle(Address worker, AttemptId attempt, boolean committed) {
    setup.network().send(worker, new Settle(attempt, committed));
  }

  /** The job is over: nobody needs to go on. */
  void stopAll() {
    tasks.all().forEach(attempt -> settle(attempt.worker, attempt.id, false));
    tasks.forgetAll();
  }

  /** Whether a reduce task's output may be moved to its place now: one at a time. */
  boolean beginsMove(TaskId reduce) {
    return moving.add(reduce);
  }

  void endsMove(TaskId reduce) {
    moving.remove(reduce);
  }

  /** What the attempt has written is not there: it has written in vain. */
  void partLost(AttemptId attempt) {
    tasks.of(attempt.task()).stream()
        .filter(same -> same.id.equals(attempt))
        .map(same -> same.worker)
        .toList()
        .forEach(worker -> failed(attempt, worker));
  }

  // ---- giving out

  /**
   * Gives idle tasks, and those that need a second attempt, to workers that are free.
   *
   * @param mapping whether it gives out map tasks, or reduce tasks
   */
  void giveOut(CoordinatorState state, boolean mapping) {
    if (near == null) {
      return;
    }
    List<TaskId> idle = idle(state, mapping);
    Set<String> nodes = workers.nodes();
    List<Waiting> waiting = new ArrayList<>();
    idle.forEach(task -> waiting.add(new Waiting(task, near(task), tasks.avoid(task, nodes))));
    for (TaskId slow : tasks.slow(setup.settings().patience(), idle.isEmpty(), now())) {
      if (!state.isDone(slow) && mapping == (slow.kind() == TaskId.Kind.MAP)) {
        waiting.add(new Waiting(slow, near(slow), tasks.nodesOf(slow)));
      }
    }
    if (waiting.isEmpty()) {
      return;
    }
    List<Assignment> assigned =
        MapReduceRules.assign(waiting, workers.free(tasks::ordered), workers.racks());
    assigned.forEach(assignment -> run(state, assignment));
    if (mapping && assigned.isEmpty() && !idle.isEmpty()) {
      makeWay();
    }
  }

  private List<TaskId> idle(CoordinatorState state, boolean mapping) {
    int count = mapping ? setup.splits().size() : setup.spec().reducers();
    IntFunction<TaskId> id = mapping ? TaskId::map : TaskId::reduce;
    return IntStream.range(0, count)
        .mapToObj(id)
        .filter(task -> !state.isDone(task) && tasks.of(task).isEmpty())
        .toList();
  }

  private Set<String> near(TaskId task) {
    return task.kind() == TaskId.Kind.MAP ? near.get(task.number()) : Set.of();
  }

  private void run(CoordinatorState state, Assignment assignment) {
    TaskId task = assignment.task();
    AttemptId id =
        new AttemptId(setup.job(), task, state.lives() * NUMBERS_OF_A_LIFE + tasks.nextTry(task));
    Address worker = assignment.worker();
    tasks.begin(id, worker, workers.life(worker.node()), now());
    List<Long> skip = state.trouble(task).skip(setup.spec().skipBadRecords());
    setup
        .network()
        .send(
            worker,
            task.kind() == TaskId.Kind.MAP
                ? new RunMap(id, setup.spec(), setup.splits().get(task.number()), skip)
                : new RunReduce(id, setup.spec(), outputs(state, task.number()), skip));
  }

  /** Where the input of a reduce task is, in the order of the map tasks. */
  private static List<MapOutput> outputs(CoordinatorState state, int reduce) {
    return state.maps().values().stream()
        .filter(done -> done.lengths()[reduce] > 0)
        .map(done -> output(done, reduce))
        .toList();
  }

  static MapOutput output(MapFinished done, int reduce) {
    return new MapOutput(
        done.map(),
        done.attempt(),
        done.worker().of(MapReduceActors.OUTPUTS),
        done.lengths()[reduce]);
  }

  /**
   * Reduce tasks that wait for lost map output must not hold the very slots in which it would be
   * made again: the one that has least behind it gives way.
   */
  private void makeWay() {
    if (tasks.all().stream().anyMatch(attempt -> attempt.id.task().kind() == TaskId.Kind.MAP)) {
      return;
    }
    tasks.all().stream()
        .filter(Attempt::misses)
        .min(Comparator.comparingDouble(Attempt::part))
        .ifPresent(
            attempt -> {
              settle(attempt.worker, attempt.id, false);
              tasks.end(other -> other.id.equals(attempt.id));
            });
  }

  // ---- what people see

  JobStatus status(JobState job) {
    CoordinatorState state = job.progress;
    int splits = setup.splits().size();
    JobPhase phase = job.phase;
    // Output that is lost when nobody needs it any more is no map task that is not done.
    int mapped = phase == JobPhase.DONE ? splits : state.maps().size();
    return new JobStatus(
        setup.job(),
        setup.spec().name(),
        setup.spec().outputFolder(),
        phase,
        count(TaskId.Kind.MAP, splits, mapped),
        count(TaskId.Kind.REDUCE, setup.spec().reducers(), state.reduces().size()),
        workers.nodes().size(),
        state.failures(),
        state.counters(),
        state.end() == null ? "" : state.end().error(),
        setup.acceptedMillis(),
        state.end() == null ? 0 : state.end().millis());
  }

  private TaskCount count(TaskId.Kind kind, int total, int done) {
    double parts = tasks.parts(kind);
    return new TaskCount(
        total, tasks.running(kind), done, total == 0 ? 1 : Math.min(1, (done + parts) / total));
  }
}
