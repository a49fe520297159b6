package dev.troupe.mapreduce.coordinator;

import dev.troupe.mapreduce.coordinator.TaskTable.Attempt;
import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.share.Offer;
import dev.troupe.mapreduce.task.TaskId.Kind;
import dev.troupe.mapreduce.worker.Worker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Counts the tasks that a job may give to each worker, within its share of the slots. */
final class OfferedSlots {

  private final Setup setup;
  private final WorkerTable workers;
  private final TaskTable tasks;

  /** Empty while the job runs alone. */
  private final Map<String, Offer> offers = new HashMap<>();

  private final Set<String> unanswered = new TreeSet<>();

  OfferedSlots(Setup setup, WorkerTable workers, TaskTable tasks) {
    this.setup = setup;
    this.workers = workers;
    this.tasks = tasks;
  }

  void take(Offer offer) {
    offers.compute(offer.node(), (node, earlier) -> offer.jobs() > 1 ? offer : null);
    if (offer.reserved() && offer.slots() > 0) {
      unanswered.add(offer.node());
    } else {
      unanswered.remove(offer.node());
    }
  }

  /** An offer comes just before its report. A report without one is open to the job. */
  void take(WorkerReport report) {
    String node = report.worker().node();
    if (offers.containsKey(node) && offers.get(node).report() != report.number()) {
      offers.remove(node);
      unanswered.remove(node);
    }
  }

  /** Whether the report on which the offer rests has been read. */
  boolean isUsable(Offer offer) {
    WorkerReport worker = workers.report(offer.node());
    return worker != null && worker.number() == offer.report() && !workers.isUnread(offer.node());
  }

  /** How many more tasks of the kind the worker gets; never more than {@link Worker} takes. */
  int space(WorkerReport worker, Kind kind, Kind phase) {
    String node = worker.worker().node();
    Offer offer = offers.get(node);
    int free = offer == null ? worker.freeSlots() : Math.min(worker.freeSlots(), offer.slots());
    if (kind == Kind.MAP) {
      return free - count(node, all -> !all.isSeen() && all.is(kind));
    }
    int reducing = count(node, all -> all.is(kind) && all.runs());
    if (offer == null) {
      return worker.slots() - reducing;
    }
    // A reduce task that has fetched takes the worker's next slot, so it counts from its start.
    if (phase == Kind.MAP) {
      return (worker.slots() + offer.jobs() - 1) / offer.jobs() - reducing;
    }
    int fetching = count(node, all -> all.is(kind) && (!all.isSeen() || all.fetches()));
    return Math.min(worker.slots() - reducing, free - fetching);
  }

  /** After tasks were given out. An order needs no answer: its worker reports anew. */
  void declineUnused(Kind phase) {
    for (String node : List.copyOf(unanswered)) {
      WorkerReport worker = workers.report(node);
      if (worker != null && !isUsable(offers.get(node))) {
        continue;
      }
      unanswered.remove(node);
      if (worker == null
          || (space(worker, phase, phase) > 0 && count(node, all -> !all.isSeen()) == 0)) {
        setup.declined().accept(offers.get(node));
      }
    }
  }

  private int count(String node, Predicate<Attempt> which) {
    return (int) tasks.on(node).stream().filter(which).count();
  }
}
