package dev.troupe.mapreduce.coordinator;

import dev.troupe.mapreduce.protocol.JobSnapshot;
import dev.troupe.mapreduce.protocol.JobSnapshot.MapsOn;
import dev.troupe.mapreduce.protocol.MapReduceEvent.AttemptFailed;
import dev.troupe.mapreduce.protocol.MapReduceEvent.CoordinatorBegan;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobFinished;
import dev.troupe.mapreduce.protocol.MapReduceEvent.MapFinished;
import dev.troupe.mapreduce.protocol.MapReduceEvent.MapsLost;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfCoordinator;
import dev.troupe.mapreduce.protocol.MapReduceEvent.ReduceFinished;
import dev.troupe.mapreduce.protocol.TaskTrouble;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A coordinator's durable state: the tasks that are done, and where their output is (§3.2). It
 * changes by events alone.
 *
 * <p>It keeps under 100 bytes for a task: no lengths, and counters only as sums.
 */
final class State {

  /** The status with all counters must fit into one message. */
  private static final int MAX_LETTERS_OF_COUNTERS = 200_000;

  static final String LEFT_OUT = "counts left out, as the job has too many counters";

  private static final long[] NO_LENGTHS = {};
  private static final SortedMap<String, Long> NO_COUNTERS = Collections.emptySortedMap();

  private final SortedMap<String, Long> sums = new TreeMap<>();
  private int letters;

  /** Each event comes with its own copy of an address. */
  private final Map<Address, Address> workers = new HashMap<>();

  private String job = "";
  private int incarnations;
  private final NavigableMap<Integer, MapFinished> maps = new TreeMap<>();

  /** Finished map tasks whose output is gone; what they have counted stays the job's. */
  private final SortedMap<Integer, MapFinished> lost = new TreeMap<>();

  private final SortedSet<Integer> reduces = new TreeSet<>();
  private final SortedMap<TaskId, TaskTrouble> troubles = new TreeMap<>();
  private int failures;
  private JobFinished end;

  /**
   * The state after an event: this one, or a new one for a new job. So the state before the first
   * job stays empty, as a restart after a failed write needs it.
   */
  State apply(OfCoordinator event) {
    if (event instanceof CoordinatorBegan began) {
      if (!began.job().equals(job)) {
        State next = new State();
        next.job = began.job();
        return next;
      }
      incarnations++;
    } else if (event instanceof MapFinished finished) {
      finish(finished);
    } else if (event instanceof MapsLost gone) {
      gone.maps().forEach(this::lose);
    } else if (event instanceof ReduceFinished finished) {
      finish(finished);
    } else if (event instanceof AttemptFailed failed) {
      failures++;
      troubles.put(failed.task(), trouble(failed.task()).and(failed));
    } else if (event instanceof JobFinished finished) {
      end = finished;
    }
    return this;
  }

  /** A map task that runs again is counted once. */
  private void finish(MapFinished done) {
    lose(done.map());
    if (lost.remove(done.map()) == null) {
      count(done.counters());
    }
    maps.put(done.map(), bare(done.map(), done.attempt(), done.worker()));
  }

  private MapFinished bare(int map, int attempt, Address worker) {
    Address same = workers.computeIfAbsent(worker, first -> first);
    return new MapFinished(map, attempt, same, NO_LENGTHS, NO_COUNTERS);
  }

  private void finish(ReduceFinished done) {
    if (reduces.add(done.reduce())) {
      count(done.counters());
    }
  }

  private void count(Map<String, Long> counters) {
    counters.forEach(
        (name, amount) -> {
          if (sums.containsKey(name) || Counters.isOfEngine(name)) {
            sums.merge(name, amount, Long::sum);

          } else if (letters >= MAX_LETTERS_OF_COUNTERS) {
            sums.merge(LEFT_OUT, 1L, Long::sum);
          } else {
            sums.put(name, amount);
            letters += name.length() + Long.BYTES;
          }
        });
  }

  private void lose(int map) {
    MapFinished done = maps.remove(map);
    if (done != null) {
      lost.put(map, done);
    }
  }

  String job() {
    return job;
  }

  /** How often the coordinator has begun again with this job. */
  int incarnations() {
    return incarnations;
  }

  /** Finished map tasks by number. */
  SortedMap<Integer, MapFinished> maps() {
    return maps;
  }

  /** How many map tasks have ever finished, whether or not their output is still there. */
  int countedMaps() {
    return maps.size() + lost.size();
  }

  /** Finished reduce tasks by number. */
  SortedSet<Integer> reduces() {
    return reduces;
  }

  boolean isDone(TaskId task) {
    return (task.kind() == TaskId.Kind.MAP ? maps.keySet() : reduces).contains(task.number());
  }

  TaskTrouble trouble(TaskId task) {
    return troubles.getOrDefault(task, TaskTrouble.none(task));
  }

  int failures() {
    return failures;
  }

  /** How the job has ended; null as long as it has not. */
  JobFinished end() {
    return end;
  }

  /**
   * The sums over all finished tasks, also over map tasks whose output was lost since: when all
   * reduce tasks have it already, they do not run again.
   */
  SortedMap<String, Long> counters() {
    return new TreeMap<>(sums);
  }

  // ---- snapshots

  JobSnapshot toSnapshot() {
    return new JobSnapshot(
        job,
        incarnations,
        byWorker(maps.values()),
        byWorker(lost.values()),
        List.copyOf(reduces),
        counters(),
        List.copyOf(troubles.values()),
        failures,
        end);
  }

  private static List<MapsOn> byWorker(Collection<MapFinished> all) {
    Map<Address, List<MapFinished>> groups = new LinkedHashMap<>();
    all.forEach(
        done -> groups.computeIfAbsent(done.worker(), first -> new ArrayList<>()).add(done));
    return groups.entrySet().stream()
        .map(
            group ->
                new MapsOn(
                    group.getKey(),
                    group.getValue().stream().mapToInt(MapFinished::map).toArray(),
                    group.getValue().stream().mapToInt(MapFinished::attempt).toArray()))
        .toList();
  }

  static State of(JobSnapshot saved) {
    State state = new State();
    state.job = saved.job();
    state.incarnations = saved.incarnations();
    saved.troubles().forEach(trouble -> state.troubles.put(trouble.task(), trouble));
    state.failures = saved.failures();
    state.end = saved.end();
    saved.maps().forEach(there -> state.restore(there, state.maps));
    saved.lost().forEach(there -> state.restore(there, state.lost));
    state.reduces.addAll(saved.reduces());
    state.sums.putAll(saved.counters());
    state.letters =
        state.sums.keySet().stream()
            .filter(name -> !Counters.isOfEngine(name))
            .mapToInt(name -> name.length() + Long.BYTES)
            .sum();
    return state;
  }

  private void restore(MapsOn there, Map<Integer, MapFinished> into) {
    for (int i = 0; i < there.maps().length; i++) {
      into.put(there.maps()[i], bare(there.maps()[i], there.attempts()[i], there.worker()));
    }
  }
}
