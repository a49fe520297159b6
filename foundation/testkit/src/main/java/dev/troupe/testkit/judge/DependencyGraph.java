package dev.troupe.testkit.judge;

import dev.troupe.testkit.judge.History.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Which operation must come before which, and why. */
final class DependencyGraph {

  /** An operation, or a moment if that is null. Moments keep the edges of real time few. */
  private static final class Node {
    final Operation operation;
    final List<Edge> out = new ArrayList<>();
    final List<Edge> in = new ArrayList<>();

    Node(Operation operation) {
      this.operation = operation;
    }
  }

  private record Edge(Node from, Node to, String why) {}

  private final Map<Operation, Node> operations = new HashMap<>();
  private final Set<Node> nodes = new LinkedHashSet<>();

  void add(Operation earlier, Operation later, String why) {
    if (earlier != later) {
      link(node(earlier), node(later), why);
    }
  }

  void addRealTime(Collection<Operation> all) {
    TreeMap<Long, Node> ends = new TreeMap<>();
    all.forEach(
        one ->
            link(
                node(one),
                ends.computeIfAbsent(one.returned, at -> new Node(null)),
                "it had ended when that began"));
    BiConsumer<Long, Node> afterLastEnd =
        (at, node) ->
            Optional.ofNullable(ends.lowerEntry(at))
                .ifPresent(last -> link(last.getValue(), node, ""));
    ends.forEach(afterLastEnd);
    all.forEach(one -> afterLastEnd.accept(one.invoked, node(one)));
  }

  private Node node(Operation operation) {
    return operations.computeIfAbsent(operation, Node::new);
  }

  private void link(Node from, Node to, String why) {
    Edge edge = new Edge(from, to, why);
    from.out.add(edge);
    to.in.add(edge);
    Collections.addAll(nodes, from, to);
  }

  /** In words; no cycle has fewer operations. */
  Optional<String> shortestCycle() {
    peel(node -> node.out, Edge::to);
    peel(node -> node.in, Edge::from);
    List<Edge> best = List.of();
    for (Node start : nodes) {
      List<Edge> found =
          start.operation == null || best.size() == 2 ? List.of() : cycleThrough(start);
      if (!found.isEmpty() && (best.isEmpty() || found.size() < best.size())) {
        best = found;
      }
    }
    StringBuilder text = new StringBuilder("no order fits these " + best.size() + " transactions");
    for (int i = 0; i < best.size(); i++) {
      text.append("\n  ").append(Judges.show(best.get(i).from().operation));
      text.append("\n    is before the ")
          .append(i + 1 < best.size() ? "next: " : "first: ")
          .append(best.get(i).why());
    }
    return best.isEmpty() ? Optional.empty() : Optional.of(text.toString());
  }

  /** Takes away, again and again, the nodes at which no edge arrives. */
  private void peel(Function<Node, List<Edge>> edges, Function<Edge, Node> end) {
    Map<Node, Integer> arriving = new HashMap<>();
    nodes.forEach(
        node ->
            edges.apply(node).forEach(edge -> arriving.merge(end.apply(edge), 1, Integer::sum)));
    ArrayDeque<Node> free =
        new ArrayDeque<>(nodes.stream().filter(node -> !arriving.containsKey(node)).toList());
    while (!free.isEmpty()) {
      Node node = free.remove();
      if (nodes.remove(node)) {
        edges.apply(node).stream()
            .map(end)
            .filter(next -> arriving.merge(next, -1, Integer::sum) == 0)
            .forEach(free::add);
      }
    }
  }

  /** Breadth first, where a moment costs nothing. Returns the edge that leaves each operation. */
  private List<Edge> cycleThrough(Node start) {
    Map<Node, Edge> reachedBy = new HashMap<>();
    ArrayDeque<Node> next = new ArrayDeque<>(List.of(start));
    while (!next.isEmpty() && !reachedBy.containsKey(start)) {
      for (Edge edge : next.remove().out) {
        if (nodes.contains(edge.to()) && reachedBy.putIfAbsent(edge.to(), edge) == null) {
          if (edge.to().operation == null) {
            next.addFirst(edge.to());
          } else {
            next.addLast(edge.to());
          }
        }
      }
    }
    List<Edge> cycle = new ArrayList<>();
    for (Edge edge = reachedBy.get(start);
        edge != null;
        edge = edge.from() == start ? null : reachedBy.get(edge.from())) {
      if (edge.from().operation != null) {
        cycle.add(0, edge);
      }
    }
    return cycle;
  }
}
