package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.NodeReachable;
import java.util.TreeMap;

/**
 * The chunkservers that the cluster knows, but that have sent this master no heartbeat yet. A
 * master may be elected long before its cluster has formed, so {@code start-wait} alone would let
 * it acknowledge the first writes with the one replica on its own node.
 */
final class MasterArrivals {
  private static final class Node {
    final long firstNanos;
    long lastNanos;
    boolean arrived;

    Node(long nanos) {
      this.firstNanos = nanos;
    }
  }

  private final long suspectNanos;
  private final long missingNanos;
  private final TreeMap<String, Node> nodes = new TreeMap<>();

  MasterArrivals(GfsSettings settings) {
    this.suspectNanos = settings.master().suspectAfter().toNanos();
    this.missingNanos = settings.master().missingAfter().toNanos();
  }

  void hint(NodeReachable hint, long nanos) {
    if (hint.reachable()) {
      heardOf(hint.node(), nanos);
    }
  }

  void heartbeat(String name, long nanos) {
    heardOf(name, nanos).arrived = true;
  }

  private Node heardOf(String name, long nanos) {
    Node node = nodes.computeIfAbsent(name, unknown -> new Node(nanos));
    node.lastNanos = nanos;
    return node;
  }

  /** Each is expected while the hints go on, and for {@code missing-after} at most. */
  boolean expectsMore(long nanos) {
    return nodes.values().stream()
        .filter(node -> !node.arrived && nanos - node.lastNanos < suspectNanos)
        .anyMatch(node -> nanos - node.firstNanos < missingNanos);
  }

  /** Forgets the nodes that have left the cluster. */
  void tick(long nanos) {
    nodes.values().removeIf(node -> nanos - node.lastNanos > missingNanos);
  }
}
