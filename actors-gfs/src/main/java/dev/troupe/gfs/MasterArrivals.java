package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.NodeReachable;
import java.util.TreeMap;

/**
 * The chunkservers that the cluster knows, but that have not found this master yet. A master may be
 * elected long before its cluster has formed, so {@code start-wait} alone would let it acknowledge
 * the first writes with the one replica on its own node.
 */
final class MasterArrivals {
  private record Hints(long firstNanos, long lastNanos, boolean registered) {}

  private final long suspectNanos;
  private final long missingNanos;
  private final TreeMap<String, Hints> nodes = new TreeMap<>();

  MasterArrivals(GfsSettings settings) {
    this.suspectNanos = settings.master().suspectAfter().toNanos();
    this.missingNanos = settings.master().missingAfter().toNanos();
  }

  void hint(NodeReachable hint, boolean registered, long nanos) {
    if (hint.reachable()) {
      nodes.merge(
          hint.node(),
          new Hints(nanos, nanos, registered),
          (before, now) -> new Hints(before.firstNanos, nanos, before.registered || registered));
    }
  }

  void registered(String node) {
    nodes.computeIfPresent(node, (name, was) -> new Hints(was.firstNanos, was.lastNanos, true));
  }

  /** Each is expected while the hints go on, and for {@code missing-after} at most. */
  boolean expectsMore(long nanos) {
    return nodes.values().stream()
        .filter(node -> !node.registered && nanos - node.lastNanos < suspectNanos)
        .anyMatch(node -> nanos - node.firstNanos < missingNanos);
  }

  /** Forgets the nodes that have left the cluster. */
  void tick(long nanos) {
    nodes.values().removeIf(node -> nanos - node.lastNanos > missingNanos);
  }
}
