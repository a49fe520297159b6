package dev.troupe.gfs.master.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A small number for each node that has ever held a chunk. Immutable. */
final class NodeNumbers {
  private final List<String> names;
  private final Map<String, Integer> numbers = new HashMap<>();

  NodeNumbers(List<String> names) {
    this.names = List.copyOf(names);
    names.forEach(name -> numbers.put(name, numbers.size()));
  }

  /** By their numbers. */
  List<String> names() {
    return names;
  }

  int of(String name) {
    return numbers.get(name);
  }

  NodeNumbers with(List<String> nodes) {
    return numbers.keySet().containsAll(nodes)
        ? this
        : new NodeNumbers(Stream.concat(names.stream(), nodes.stream()).distinct().toList());
  }
}
