package dev.troupe.mapreduce.coordinator;

import dev.troupe.mapreduce.owner.OwnedJobRules;
import dev.troupe.mapreduce.protocol.AttemptOutcome;
import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.MapReduceEvent.AttemptFailed;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobFinished;
import dev.troupe.mapreduce.protocol.MapReduceEvent.MapFinished;
import dev.troupe.mapreduce.protocol.MapReduceEvent.MapsLost;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfCoordinator;
import dev.troupe.mapreduce.protocol.MapReduceEvent.ReduceFinished;
import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.protocol.TaskTrouble;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.AttemptPolicy;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.version.CodeVersion;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Turns the workers' reports into events to be journalled in one write, and what is done when they
 * are. An attempt is told that it is settled only after that, so nothing is promised too early.
 */
final class ReportReader {

  /** A write takes no further report when its events are about so large. */
  private static final int FULL_BYTES = 256 << 10;

  /** An attempt whose part of the job's output is written, and waits for its place. */
  record Draft(AttemptReport attempt, Address worker) {}

  private final Setup setup;
  private final State state;
  private final Scheduler scheduler;
  private final OutputDirectory outputs;
  private final List<OfCoordinator> events = new ArrayList<>();
  private final TreeSet<TaskId> settled = new TreeSet<>();
  private final SortedMap<Integer, MapFinished> lost = new TreeMap<>();
  private final List<Draft> written = new ArrayList<>();
  private final List<Runnable> answers = new ArrayList<>();
  private long bytes;

  ReportReader(Setup setup, State state, Scheduler scheduler) {
    this.setup = setup;
    this.state = state;
    this.scheduler = scheduler;
    this.outputs = scheduler.outputs();
  }

  /** Reads the reports that have come, as many as one write has space for. */
  void readReports() {
    while (scheduler.hasUnread() && bytes < FULL_BYTES) {
      WorkerReport report = scheduler.nextUnread();
      for (AttemptReport attempt : report.attempts()) {
        if (attempt.id().job().equals(setup.job())) {
          read(attempt, report);
        }
      }
      // Those of a restarted job's first run would hold their slots for ever.
      for (AttemptReport attempt : report.foreign()) {
        if (attempt.id().job().equals(setup.job())) {
          scheduler.settle(report.worker(), attempt.id(), false);
        }
      }
    }
  }

  private void read(AttemptReport attempt, WorkerReport report) {
    AttemptId id = attempt.id();
    Address worker = report.worker();
    if (state.isDone(id.task()) || settled.contains(id.task())) {
      answers.add(() -> scheduler.settle(worker, id, isTheTasks(id)));
    } else if (state.trouble(id.task()).failed().contains(id.attempt())) {
      answers.add(() -> scheduler.settle(worker, id, false));
    } else {
      scheduler.seen(attempt, report);
      switch (attempt.state()) {
        case RUNNING -> running(attempt, worker);
        case READY -> ready(attempt, worker);
        case FAILED -> failed(attempt);
      }
    }
  }

  private boolean isTheTasks(AttemptId id) {
    MapFinished done = state.maps().get(id.task().number());
    return writesAPart(id) || (done != null && done.attempt() == id.attempt());
  }

  private boolean writesAPart(AttemptId id) {
    return id.task().kind() == TaskId.Kind.REDUCE || setup.spec().isMapOnly();
  }

  /** Output that a reduce task cannot get is elsewhere by now, or has to be made again (§3.3). */
  private void running(AttemptReport attempt, Address worker) {
    if (attempt.id().task().kind() == TaskId.Kind.REDUCE) {
      lose(outputs.missedBy(attempt));
      answers.add(() -> outputs.answer(worker, attempt));
    }
  }

  private void ready(AttemptReport attempt, Address worker) {
    if (writesAPart(attempt.id())) {
      written.add(new Draft(attempt, worker));
    } else {
      MapFinished done = mapFinished(attempt, worker);
      finished(attempt, done);
      answers.add(() -> outputs.add(done));
    }
  }

  /** The draft has its place among the job's output. */
  void moved(Draft draft) {
    AttemptReport attempt = draft.attempt();
    TaskId task = attempt.id().task();
    finished(
        attempt,
        task.kind() == TaskId.Kind.MAP
            ? mapFinished(attempt, draft.worker())
            : new ReduceFinished(task.number(), attempt.counters()));
  }

  private MapFinished mapFinished(AttemptReport attempt, Address worker) {
    int map = attempt.id().task().number();
    SortedMap<String, Long> counters = new TreeMap<>(attempt.counters());
    counters.put(Counters.LOCAL_MAPS, scheduler.isNear(map, worker.node()) ? 1L : 0L);
    return new MapFinished(map, attempt.id().attempt(), worker, new long[0], counters);
  }

  private void finished(AttemptReport attempt, OfCoordinator event) {
    settled.add(attempt.id().task());
    events.add(event);
    bytes += 100;
    attempt.counters().keySet().forEach(name -> bytes += name.length() + Long.BYTES);
    answers.add(() -> scheduler.finished(attempt.id()));
  }

  private void failed(AttemptReport attempt) {
    AttemptId id = attempt.id();
    Fault fault = attempt.fault();
    if (fault.kind() == Fault.Kind.STOPPED) { // not by its own fault
      answers.add(() -> scheduler.failed(id, AttemptOutcome.STOPPED, ""));
      return;
    }
    if (fault.kind() == Fault.Kind.BAD_JOB && CodeVersion.isRefusal(fault.text())) {
      answers.add(() -> scheduler.foundOtherCode(id, fault.text()));
      return;
    }
    answers.add(() -> scheduler.failed(id, AttemptOutcome.FAILED, fault.text()));
    AttemptFailed failure = new AttemptFailed(id.task(), id.attempt(), fault);
    events.add(failure);
    bytes += 100L + fault.text().length() + fault.trace().length();
    lose(outputs.damagedFor(attempt));
    TaskTrouble trouble = state.trouble(id.task()).and(failure);
    int failures = trouble.count(setup.spec().skipBadRecords());
    if (Rules.endsJob(fault, scheduler::hasBackups)
        || failures >= AttemptPolicy.attempts(setup.spec(), id.task().kind())) {
      // A removed user's attempts can all be refused before the coordinator's next check.
      String error =
          setup
              .files()
              .owner(setup.job())
              .flatMap(OwnedJobRules::lostRight)
              .orElse(error(trouble, failures, fault));
      events.add(new JobFinished(error, setup.clock().wallMillis()));
    }
  }

  private static String error(TaskTrouble trouble, int failures, Fault fault) {
    String times = failures == 1 ? "" : " " + failures + " times";
    String trace = fault.trace().isBlank() ? "" : "\n" + fault.trace().stripTrailing();
    String limit =
        trouble.deadly().size() < TaskTrouble.MAX_DEADLY
            ? ""
            : ", and skips no more than " + TaskTrouble.MAX_DEADLY + " records";
    return trouble.task() + " has failed" + times + limit + ": " + fault.text() + trace;
  }

  /** What workers have done that do not come back is to be done again (§3.3). */
  void givenUp(Set<String> nodes) {
    lose(outputs.on(nodes));
    if (!lost.isEmpty()) {
      answers.add(outputs::announce);
    }
  }

  private void lose(List<MapFinished> maps) {
    maps.forEach(done -> lost.put(done.map(), done));
  }

  /** What is to be journalled before {@link #answer}. */
  List<OfCoordinator> events() {
    List<OfCoordinator> all = new ArrayList<>(events);
    if (!lost.isEmpty()) {
      all.add(new MapsLost(List.copyOf(lost.keySet())));
    }
    return all;
  }

  List<Draft> written() {
    return written;
  }

  /** Tells the scheduler and the workers what has become of tasks and attempts. */
  void answer() {
    for (MapFinished done : lost.values()) {
      AttemptId id = new AttemptId(setup.job(), TaskId.map(done.map()), done.attempt());
      outputs.remove(done);
      scheduler.update(id.task());
      setup.attempts().changed(id, done.worker().node(), AttemptOutcome.OUTPUT_LOST, "");
    }
    answers.forEach(Runnable::run);
  }
}
