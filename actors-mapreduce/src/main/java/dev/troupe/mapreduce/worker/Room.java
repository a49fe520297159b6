package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.AttemptState;
import dev.troupe.mapreduce.scratch.SpaceWatch;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tracks a worker's lack of disk space, for its reports. */
final class Room {

  private final SortedMap<String, String> evicted = new TreeMap<>();

  /** Attempts of evicted jobs, until their coordinators settle them. They have no files. */
  private final Map<AttemptId, AttemptReport> failed = new LinkedHashMap<>();

  private SpaceWatch.News state = new SpaceWatch.Enough();

  void take(SpaceWatch.News news) {
    if (news instanceof SpaceWatch.Evicted eviction) {
      evicted.put(eviction.job(), eviction.cause());
    } else {
      state = news;
    }
  }

  boolean isEnough() {
    return state instanceof SpaceWatch.Enough;
  }

  /** Why no job has space; empty if one may. */
  String full() {
    return state instanceof SpaceWatch.Full full ? full.cause() : "";
  }

  boolean hasEvicted(String job) {
    return evicted.containsKey(job);
  }

  SortedMap<String, String> evicted() {
    return new TreeMap<>(evicted);
  }

  /** It counts as a failure, or a task that fits nowhere would try every node. */
  void fail(AttemptReport last, String node) {
    String text = "no room on " + node + ": " + evicted.get(last.id().job());
    AttemptReport report =
        new AttemptReport(
            last.id(),
            AttemptState.FAILED,
            1,
            last.steps() + 1,
            new long[0],
            new TreeMap<>(),
            Fault.of(Fault.Kind.DISK, text),
            List.of(),
            false,
            last.known());
    failed.put(last.id(), report);
  }

  Stream<AttemptReport> unsettled() {
    return failed.values().stream();
  }

  void settle(AttemptId attempt) {
    failed.remove(attempt);
  }

  void forget(String job) {
    evicted.remove(job);
    failed.keySet().removeIf(attempt -> attempt.job().equals(job));
  }
}
