package dev.troupe.mapreduce.coordinator;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.coordinator.Rules.Assignment;
import dev.troupe.mapreduce.coordinator.Rules.Free;
import dev.troupe.mapreduce.coordinator.TaskTable.Attempt;
import dev.troupe.mapreduce.migration.RestartedJobs;
import dev.troupe.mapreduce.protocol.AttemptOutcome;
import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Settle;
import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.share.Offer;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.AttemptPolicy;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.TaskId.Kind;
import dev.troupe.mapreduce.task.files.InputNotes;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives a coordinator's tasks to workers (§3.1, step 2). What it knows is gone with the
 * coordinator's crash, and comes back with the workers' reports. A report costs it no more for a
 * large job than for a small one.
 */
final class Scheduler {

  private final Setup setup;
  private final State state;
  private final OutputDirectory outputs;
  private final WorkerTable workers = new WorkerTable();
  private final TaskTable tasks;
  private final OfferedSlots slots;

  /** Empty until the file system has told where the input is. */
  private final Map<Kind, WaitingTasks> waiting = new EnumMap<>(Kind.class);

  /** Nodes that may have space for a task of the kind; all others are full. */
  private final Map<Kind, Set<String>> mayBeFree = new EnumMap<>(Kind.class);

  /** Tasks that wait for a second attempt beside their first (§3.6). */
  private final Set<TaskId> slow = new TreeSet<>();

  private final Set<TaskId> moving = new TreeSet<>();

  /** The workers whose disks have space for the job. */
  private final Set<String> withSpace = new TreeSet<>();

  /** By the incarnation of a worker: why it cannot run the job's version of the code. */
  private final Map<Long, String> otherCode = new HashMap<>();

  private OptionalLong withoutSpaceSince = OptionalLong.empty();
  private OptionalLong reducingSince = OptionalLong.empty();
  private Locality locality = Locality.NONE;

  Scheduler(Setup setup, State state) {
    this.setup = setup;
    this.state = state;
    this.outputs = new OutputDirectory(setup, state);
    this.tasks = new TaskTable(total(Kind.MAP), total(Kind.REDUCE));
    this.slots = new OfferedSlots(setup, workers, tasks);
    for (Kind kind : Kind.values()) {
      mayBeFree.put(kind, new TreeSet<>());
    }
    // A node that has failed with the last coordinator never reports to this one.
    long due = now() + setup.settings().workerTimeout().toNanos();
    outputs.nodes().forEach(node -> workers.lose(node, due));
  }

  OutputDirectory outputs() {
    return outputs;
  }

  void placed(Locality known) {
    locality = known;
    waiting.put(Kind.MAP, new WaitingTasks(known));
    waiting.put(Kind.REDUCE, new WaitingTasks(Locality.NONE));
    for (Kind kind : Kind.values()) {
      for (int number = 0; number < total(kind); number++) {
        update(new TaskId(kind, number));
      }
    }
  }

  boolean hasBackups() {
    return tasks.hasBackups();
  }

  boolean isNear(int map, String node) {
    return locality.nodes(map).contains(node);
  }

  private int total(Kind kind) {
    return kind == Kind.MAP ? setup.splits().size() : setup.spec().reducers();
  }

  private long now() {
    return setup.clock().monotonicNanos();
  }

  /** After the task, or one of its attempts, has changed. */
  void update(TaskId task) {
    WaitingTasks ofItsKind = waiting.get(task.kind());
    if (ofItsKind == null) {
      return;
    }
    if (!state.isDone(task) && (tasks.of(task).isEmpty() || slow.contains(task))) {
      ofItsKind.add(task.number());
    } else {
      ofItsKind.remove(task.number());
    }
  }

  // ---- workers

  /** Takes what a worker tells of itself. Its attempts are read later, with those of others. */
  void take(WorkerReport report) {
    long now = now();
    if (!workers.take(report, now)) {
      return;
    }
    slots.take(report);
    if (report.noSpaceFor(setup.job()).isEmpty() && !otherCode.containsKey(report.incarnation())) {
      withSpace.add(report.worker().node());
    } else {
      withSpace.remove(report.worker().node());
    }
    Set<AttemptId> told = new HashSet<>();
    report.attempts().forEach(attempt -> told.add(attempt.id()));
    for (Attempt attempt : tasks.on(report.worker().node())) {
      boolean overdue = attempt.isSeen() || now - attempt.sinceNanos() > twoReports().toNanos();
      if (attempt.incarnation != report.incarnation() || (overdue && !told.contains(attempt.id))) {
        end(attempt, AttemptOutcome.LOST, "");
      } else if (report.declined().contains(attempt.id) && !told.contains(attempt.id)) {
        end(attempt, AttemptOutcome.STOPPED, "");
      }
    }
  }

  /** Returns whether tasks can be given out on the offer now. */
  boolean take(Offer offer) {
    slots.take(offer);
    boolean usable = offer.slots() > 0 && slots.isUsable(offer);
    if (usable) {
      mayBeFree.values().forEach(nodes -> nodes.add(offer.node()));
    }
    return usable;
  }

  void declineUnused(Kind phase) {
    slots.declineUnused(phase);
  }

  private Duration twoReports() {
    return setup.settings().heartbeatInterval().multipliedBy(2);
  }

  boolean hasUnread() {
    return workers.hasUnread();
  }

  /** Its worker gets tasks only from now on: the report may name the ones that seem idle. */
  WorkerReport nextUnread() {
    WorkerReport report = workers.nextUnread();
    mayBeFree.values().forEach(nodes -> nodes.add(report.worker().node()));
    return report;
  }

  /** Takes what a worker tells; an attempt that was not known is from now on. */
  void seen(AttemptReport attempt, WorkerReport report) {
    Attempt known = tasks.find(attempt.id());
    (known == null ? begin(attempt.id(), report) : known).take(attempt, now());
  }

  /** The cluster's hint that a node has failed is true if its worker has missed a report. */
  void suspect(String node) {
    if (workers.isSilent(node, now(), twoReports())) {
      nodeLost(node);
    }
  }

  /** What its worker did is to be done elsewhere (§3.3). */
  private void nodeLost(String node) {
    workers.lose(node, now());
    withSpace.remove(node);
    tasks.on(node).forEach(attempt -> end(attempt, AttemptOutcome.LOST, ""));
  }

  /** Finds silent workers, and tells which nodes have not come back in time; each of them once. */
  Set<String> checkWorkers() {
    workers.silent(now(), setup.settings().workerTimeout()).forEach(this::nodeLost);
    return workers.giveUp(now(), setup.settings().returnTimeout());
  }

  /** Why the job must fail, once no worker has had space for so long that all have reported. */
  Optional<String> checkSpace() {
    if (!withSpace.isEmpty()
        || workers.nodes().isEmpty()
        || !(waits(Kind.MAP) || waits(Kind.REDUCE))) {
      withoutSpaceSince = OptionalLong.empty();
      return Optional.empty();
    }
    // From the first check that finds no space, so that an earlier pause of this process does not
    // count.
    long now = now();
    withoutSpaceSince = OptionalLong.of(withoutSpaceSince.orElse(now));
    if (now - withoutSpaceSince.getAsLong() < setup.settings().workerTimeout().toNanos()) {
      return Optional.empty();
    }
    String node = Collections.min(workers.nodes());
    if (otherCode.containsKey(workers.report(node).incarnation())) {
      String cause = otherCode.get(workers.report(node).incarnation());
      return Optional.of("no worker can run the job; on " + node + ", " + cause);
    } else if (!workers.report(node).takesOwnerOf(setup.job())) {
      return Optional.of(workers.report(node).sandboxRefusal());
    }
    String cause = workers.report(node).noSpaceFor(setup.job());
    return Optional.of("no room on any worker, such as " + node + ": " + cause);
  }

  /** Finds the tasks of this phase that need a second attempt (§3.6). */
  void checkAttempts(Kind phase) {
    List<TaskId> before = List.copyOf(slow);
    slow.clear();
    before.forEach(this::update);
    long now = now();
    if (phase == Kind.MAP) {
      // A reduce task that waits for map tasks is not slow.
      tasks.all().stream().filter(Attempt::fetches).forEach(attempt -> attempt.restartClock(now));
    }
    if (waiting.containsKey(phase) && AttemptPolicy.allowsBackups(setup.spec(), phase)) {
      boolean nearEnd = waiting.get(phase).size() == 0;
      slow.addAll(tasks.slow(phase, setup.settings().patience(), nearEnd, now));
      slow.forEach(this::update);
    }
  }

  // ---- attempts that begin and end

  private Attempt begin(AttemptId id, WorkerReport worker) {
    Attempt attempt = tasks.begin(id, worker.worker(), worker.incarnation(), now());
    slow.remove(id.task());
    update(id.task());
    setup.attempts().changed(id, worker.worker().node(), AttemptOutcome.RUNNING, "");
    return attempt;
  }

  private void end(Attempt attempt, AttemptOutcome outcome, String why) {
    tasks.end(attempt);
    update(attempt.id.task());
    setup.attempts().changed(attempt.id, attempt.worker.node(), outcome, why);
  }

  /** Its output is the task's, and that is journalled. */
  void finished(AttemptId id) {
    for (Attempt attempt : tasks.of(id.task())) {
      boolean won = attempt.id.equals(id);
      if (won) {
        tasks.finished(attempt, now());
      }
      settle(attempt.worker, attempt.id, won);
      end(attempt, won ? AttemptOutcome.DONE : AttemptOutcome.STOPPED, "");
    }
    update(id.task());
  }

  /** The attempt has no output; the next one avoids its node. */
  void failed(AttemptId id, AttemptOutcome outcome, String why) {
    Attempt attempt = tasks.find(id);
    if (attempt != null) {
      tasks.failed(id.task(), attempt.worker.node());
      settle(attempt.worker, id, false);
      end(attempt, outcome, why);
    }
  }

  /** The attempt has not begun, which is no failure. Its worker gets no more tasks of the job. */
  void foundOtherCode(AttemptId id, String why) {
    Attempt attempt = tasks.find(id);
    if (attempt != null) {
      otherCode.put(attempt.incarnation, why);
      withSpace.remove(attempt.worker.node());
      failed(id, AttemptOutcome.STOPPED, why);
    }
  }

  void settle(Address worker, AttemptId attempt, boolean committed) {
    setup.network().send(worker, new Settle(attempt, committed));
  }

  /** The job is over: nobody needs to go on. */
  void stopAll() {
    for (Attempt attempt : tasks.all()) {
      settle(attempt.worker, attempt.id, false);
      end(attempt, AttemptOutcome.STOPPED, "");
    }
  }

  /** Stops the youngest of these attempts. That is no failure, and its task waits again. */
  void giveWay(List<AttemptId> among) {
    among.stream()
        .map(tasks::find)
        .filter(attempt -> attempt != null && attempt.runs())
        .max(Comparator.comparingLong(Attempt::sinceNanos))
        .ifPresent(
            attempt -> {
              settle(attempt.worker, attempt.id, false);
              end(attempt, AttemptOutcome.STOPPED, "it gave way to another user's job");
            });
  }

  /** Whether a task's part of the output may be moved to its place now: one at a time. */
  boolean beginsMove(TaskId task) {
    return moving.add(task);
  }

  void endsMove(TaskId task) {
    moving.remove(task);
  }

  // ---- giving out

  /** Gives map tasks to free slots. Reduce tasks that need none begin to fetch meanwhile. */
  void giveOutWhileMapping() {
    giveOut(Kind.MAP, Kind.MAP);
    if (outputs.isWorthFetching()) {
      giveOut(Kind.REDUCE, Kind.MAP);
    }
    outputs.tellNews(tasks);
  }

  void giveOutWhileReducing() {
    giveOut(Kind.REDUCE, Kind.REDUCE);
    outputs.tellNews(tasks);
  }

  private void giveOut(Kind kind, Kind phase) {
    if (!waits(kind)) {
      return;
    }
    boolean warmOnly = kind == Kind.REDUCE && sparesColdWorkers();
    List<Free> free = new ArrayList<>();
    for (String node : List.copyOf(mayBeFree.get(kind))) {
      WorkerReport worker = workers.report(node);
      boolean fits =
          withSpace.contains(node) && RestartedJobs.mayRun(setup.spec(), worker.format());
      int space = fits ? slots.space(worker, kind, phase) : 0;
      if (space <= 0) {
        mayBeFree.get(kind).remove(node);
      } else if (!warmOnly || !worker.cold() || outputs.nodes().contains(node)) {
        free.add(new Free(worker.worker(), worker.rack(), space));
      }
    }
    List<Assignment> assigned =
        Rules.assign(
            waiting.get(kind),
            free,
            workers::rack,
            number ->
                tasks.avoid(
                    new TaskId(kind, number), withSpace, setup.settings().patience(), now()));
    assigned.forEach(assignment -> run(new TaskId(kind, assignment.task()), assignment.worker()));
  }

  private boolean sparesColdWorkers() {
    reducingSince = OptionalLong.of(reducingSince.orElse(now()));
    return Rules.sparesColdWorkers(
        setup.splits(), Duration.ofNanos(now() - reducingSince.getAsLong()));
  }

  private boolean waits(Kind kind) {
    return waiting.containsKey(kind) && waiting.get(kind).size() > 0;
  }

  private void run(TaskId task, Address worker) {
    int first =
        RestartedJobs.firstAttempt(setup.spec())
            + state.incarnations() * AttemptId.NUMBERS_OF_AN_INCARNATION;
    AttemptId id = new AttemptId(setup.job(), task, first + tasks.nextTry(task));
    begin(id, workers.report(worker.node()));
    List<Long> skip = state.trouble(task).skip(setup.spec().skipBadRecords());
    setup
        .network()
        .send(
            worker,
            task.kind() == Kind.MAP
                ? new RunMap(
                    id, setup.spec(), setup.splits().get(task.number()), skip, JobFormat.OF_JOBS)
                : new RunReduce(
                    id, setup.spec(), List.of(), skip, JobFormat.OF_JOBS, total(Kind.MAP)));
  }

  // ---- what people see

  JobStatus status(JobPhase phase) {
    // Output that is lost when nobody needs it any more is no map task that is not done.
    int mapped = phase == JobPhase.DONE ? total(Kind.MAP) : state.maps().size();
    return new JobStatus(
        setup.job(),
        setup.spec().name(),
        setup.spec().outputFolder(),
        phase,
        count(Kind.MAP, mapped),
        count(Kind.REDUCE, state.reduces().size()),
        workers.nodes().size(),
        state.failures(),
        InputNotes.counters(setup.spec(), state.counters()),
        state.end() == null ? "" : state.end().error(),
        setup.acceptedMillis(),
        state.end() == null ? 0 : state.end().millis());
  }

  private TaskCount count(Kind kind, int done) {
    int total = total(kind);
    double parts = tasks.parts(kind);
    return new TaskCount(
        total, tasks.running(kind), done, total == 0 ? 1 : Math.min(1, (done + parts) / total));
  }
}
