package dev.troupe.mapreduce.coordinator;

import dev.troupe.mapreduce.MapReduceSettings.Patience;
import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.AttemptState;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks which attempts of a job run where. A coordinator forgets this in a crash, and learns it
 * again from the workers' reports.
 */
final class TaskTable {

  /** How many attempts of one task go on at once. */
  private static final int MAX_AT_ONCE = 2;

  /** Of how many tasks, the latest, the median is taken. */
  private static final int DURATIONS = 1_000;

  /** An attempt that was given to a worker. */
  static final class Attempt {
    final AttemptId id;
    final Address worker;
    final long incarnation;
    private long sinceNanos;
    private long movedNanos;
    private AttemptReport last;

    private Attempt(AttemptId id, Address worker, long incarnation, long now) {
      this.id = id;
      this.worker = worker;
      this.incarnation = incarnation;
      this.sinceNanos = now;
      this.movedNanos = now;
    }

    /** Whether its worker has told of it. */
    boolean isSeen() {
      return last != null;
    }

    boolean is(TaskId.Kind kind) {
      return id.task().kind() == kind;
    }

    boolean runs() {
      return last == null || last.state() == AttemptState.RUNNING;
    }

    long sinceNanos() {
      return sinceNanos;
    }

    double part() {
      return last == null ? 0 : last.part();
    }

    boolean fetches() {
      return last != null && last.fetches();
    }

    /** As {@link AttemptReport#known}. */
    long known() {
      return last.known();
    }

    void take(AttemptReport report, long now) {
      if (last == null || last.steps() != report.steps()) {
        movedNanos = now;
      }
      last = report;
    }

    /** The time so far does not count when it is compared with others. */
    void restartClock(long now) {
      sinceNanos = now;
      movedNanos = now;
    }
  }

  private final SortedMap<TaskId, List<Attempt>> running = new TreeMap<>();
  private final Map<String, List<Attempt>> byNode = new HashMap<>();
  private final SortedMap<TaskId, Set<String>> failedOn = new TreeMap<>();
  private final Map<TaskId.Kind, ArrayDeque<Long>> durations = new EnumMap<>(TaskId.Kind.class);
  private final Map<TaskId.Kind, int[]> tried = new EnumMap<>(TaskId.Kind.class);

  TaskTable(int maps, int reduces) {
    tried.put(TaskId.Kind.MAP, new int[maps]);
    tried.put(TaskId.Kind.REDUCE, new int[reduces]);
  }

  /**
   * How many attempts of the task this incarnation of the coordinator has begun; counts one more.
   */
  int nextTry(TaskId task) {
    return tried.get(task.kind())[task.number()]++;
  }

  Attempt begin(AttemptId id, Address worker, long incarnation, long now) {
    Attempt attempt = new Attempt(id, worker, incarnation, now);
    running.computeIfAbsent(id.task(), task -> new ArrayList<>()).add(attempt);
    byNode.computeIfAbsent(worker.node(), node -> new ArrayList<>()).add(attempt);
    return attempt;
  }

  /** Null if it does not run. */
  Attempt find(AttemptId id) {
    return of(id.task()).stream().filter(attempt -> attempt.id.equals(id)).findFirst().orElse(null);
  }

  /** What runs of a task. */
  List<Attempt> of(TaskId task) {
    return List.copyOf(running.getOrDefault(task, List.of()));
  }

  /** What runs on a node. */
  List<Attempt> on(String node) {
    return List.copyOf(byNode.getOrDefault(node, List.of()));
  }

  List<Attempt> all() {
    return running.values().stream().flatMap(List::stream).toList();
  }

  /** Whether some task runs twice. */
  boolean hasBackups() {
    return running.values().stream().anyMatch(attempts -> attempts.size() > 1);
  }

  /** Forgets an attempt that has ended, or is lost. */
  void end(Attempt attempt) {
    remove(running, attempt.id.task(), attempt);
    remove(byNode, attempt.worker.node(), attempt);
  }

  private static <K> void remove(Map<K, List<Attempt>> index, K key, Attempt attempt) {
    List<Attempt> attempts = index.get(key);
    attempts.remove(attempt);
    if (attempts.isEmpty()) {
      index.remove(key);
    }
  }

  void failed(TaskId task, String node) {
    failedOn.computeIfAbsent(task, first -> new TreeSet<>()).add(node);
  }

  /** Its task is done: what it has taken is what its like are measured by. */
  void finished(Attempt attempt, long now) {
    ArrayDeque<Long> taken =
        durations.computeIfAbsent(attempt.id.task().kind(), kind -> new ArrayDeque<>());
    taken.add(now - attempt.sinceNanos);
    if (taken.size() > DURATIONS) {
      taken.remove();
    }
  }

  /** How many tasks of a kind run. */
  int running(TaskId.Kind kind) {
    return (int) running.keySet().stream().filter(task -> task.kind() == kind).count();
  }

  /** How much of the tasks that run is done, each counted from 0 to 1. */
  double parts(TaskId.Kind kind) {
    return running.entrySet().stream()
        .filter(task -> task.getKey().kind() == kind)
        .mapToDouble(task -> task.getValue().stream().mapToDouble(Attempt::part).max().orElse(0))
        .sum();
  }

  /**
   * Nodes that do not get the task: those on which it runs or has failed. It returns to the latter
   * only if no other node is left and no attempt moves: backups on a full disk would use up the
   * job's attempts.
   */
  Set<String> avoid(TaskId task, Set<String> nodes, Patience timeout, long now) {
    Set<String> busy = new TreeSet<>();
    of(task).forEach(attempt -> busy.add(attempt.worker.node()));
    Set<String> used = new TreeSet<>(failedOn.getOrDefault(task, Set.of()));
    used.addAll(busy);
    long stall = timeout.stallTimeout().toNanos();
    boolean moves = of(task).stream().anyMatch(attempt -> now - attempt.movedNanos < stall);
    return !moves && used.containsAll(nodes) ? busy : used;
  }

  /**
   * Tasks that are to run a second time beside their attempt (§3.6).
   *
   * @param nearEnd whether no other task waits for a worker
   */
  List<TaskId> slow(TaskId.Kind kind, Patience timeout, boolean nearEnd, long now) {
    long median = Rules.median(durations.getOrDefault(kind, new ArrayDeque<>()));
    List<TaskId> slow = new ArrayList<>();
    running.forEach(
        (task, attempts) -> {
          if (task.kind() == kind
              && attempts.size() < MAX_AT_ONCE
              && attempts.stream()
                  .allMatch(
                      attempt ->
                          Rules.wantsAnother(
                              timeout,
                              now - attempt.sinceNanos,
                              now - attempt.movedNanos,
                              median,
                              nearEnd))) {
            slow.add(task);
          }
        });
    return slow;
  }
}
