package dev.troupe.mapreduce.coordinator;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The tasks of one kind that need a worker, by number. The first one near a node is found without a
 * look at the others.
 */
final class WaitingTasks {

  private final Locality locality;
  private final BitSet waiting = new BitSet();
  private int size;

  /**
   * For each node that may hold the input of a waiting task: the place in its list of tasks before
   * which none waits.
   */
  private final Map<String, Integer> firsts = new LinkedHashMap<>();

  /** The waiting tasks, by the nodes that may have their input in the page cache. */
  private final Optional<WaitingTasks> cached;

  WaitingTasks(Locality locality) {
    this.locality = locality;
    this.cached = locality.cached().map(WaitingTasks::new);
  }

  int size() {
    return size;
  }

  void add(int task) {
    if (!waiting.get(task)) {
      waiting.set(task);
      size++;
      cached.ifPresent(same -> same.add(task));
      for (String node : locality.nodes(task)) {
        firsts.merge(node, Arrays.binarySearch(locality.tasks(node), task), Math::min);
      }
    }
  }

  void remove(int task) {
    if (waiting.get(task)) {
      waiting.clear(task);
      size--;
      cached.ifPresent(same -> same.remove(task));
    }
  }

  OptionalInt first(IntPredicate allowed) {
    return waiting.stream().filter(allowed).findFirst();
  }

  /** The first whose input this node has cached, or else holds. */
  OptionalInt firstOn(String node, IntPredicate allowed) {
    return cached
        .map(same -> same.firstHeldBy(node, allowed))
        .filter(OptionalInt::isPresent)
        .orElseGet(() -> firstHeldBy(node, allowed));
  }

  private OptionalInt firstHeldBy(String node, IntPredicate allowed) {
    Integer first = firsts.get(node);
    if (first == null) {
      return OptionalInt.empty();
    }
    int[] tasks = locality.tasks(node);
    int at = first;
    while (at < tasks.length && !waiting.get(tasks[at])) {
      at++;
    }
    if (at == tasks.length) {
      firsts.remove(node);
    } else {
      firsts.put(node, at);
    }
    return Arrays.stream(tasks, at, tasks.length).filter(waiting::get).filter(allowed).findFirst();
  }

  /** One whose input one of these nodes holds. */
  OptionalInt firstOnAny(Predicate<String> nodes, IntPredicate allowed) {
    for (String node : List.copyOf(firsts.keySet())) {
      OptionalInt task = nodes.test(node) ? firstOn(node, allowed) : OptionalInt.empty();
      if (task.isPresent()) {
        return task;
      }
    }
    return OptionalInt.empty();
  }
}
