package dev.troupe.mapreduce.coordinator;

import dev.troupe.gfs.FileChunk;
import dev.troupe.mapreduce.task.Split;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Records which nodes hold the input of which map tasks (§3.4), to be looked up from either side.
 */
final class Locality {

  /** Of tasks that are as near to one node as to another. */
  static final Locality NONE = new Locality(List.of());

  private final List<List<String>> nodes;
  private final Map<String, int[]> tasks = new HashMap<>();

  /**
   * @param nodes for each task, those that hold its input; the first may have it in its page cache
   */
  Locality(List<List<String>> nodes) {
    this.nodes = nodes;
    Map<String, IntStream.Builder> found = new HashMap<>();
    for (int task = 0; task < nodes.size(); task++) {
      for (String node : nodes.get(task)) {
        found.computeIfAbsent(node, first -> IntStream.builder()).add(task);
      }
    }
    found.forEach((node, all) -> tasks.put(node, all.build().toArray()));
  }

  static Locality of(List<Split> splits, Map<String, List<FileChunk>> chunks) {
    // Each chunk comes with its own copy of a node's name.
    Map<String, String> names = new HashMap<>();
    List<List<String>> nodes = new ArrayList<>(splits.size());
    for (Split split : splits) {
      nodes.add(
          Rules.near(split, chunks.getOrDefault(split.path(), List.of())).stream()
              .map(node -> names.computeIfAbsent(node, first -> first))
              .toList());
    }
    return new Locality(nodes);
  }

  /** Whether each chunk with bytes has a node. */
  static boolean isWhole(Map<String, List<FileChunk>> chunks) {
    return chunks.values().stream()
        .flatMap(List::stream)
        .allMatch(chunk -> chunk.length() == 0 || !chunk.nodes().isEmpty());
  }

  /** With only the first node of each task. Empty if no task has more. */
  Optional<Locality> cached() {
    return nodes.stream().allMatch(all -> all.size() <= 1)
        ? Optional.empty()
        : Optional.of(
            new Locality(nodes.stream().map(all -> all.stream().limit(1).toList()).toList()));
  }

  List<String> nodes(int task) {
    return task < nodes.size() ? nodes.get(task) : List.of();
  }

  /** In ascending order. */
  int[] tasks(String node) {
    return tasks.getOrDefault(node, new int[0]);
  }
}
