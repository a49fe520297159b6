package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsMessage.NodeReachable;
import dev.troupe.gfs.GfsSettings;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The chunkservers that the cluster knows, but that have sent this master no heartbeat yet. A
 * master may be elected long before its cluster has formed, so {@code start-wait} alone would let
 * it acknowledge the first writes with the one replica on its own node.
 */
public final class ExpectedServers {
  private final long suspectNanos;

  /** By node, when the cluster last called it reachable. */
  private final TreeMap<String, Long> hinted = new TreeMap<>();

  private final TreeSet<String> arrived = new TreeSet<>();

  public ExpectedServers(GfsSettings settings) {
    this.suspectNanos = settings.master().suspectAfter().toNanos();
  }

  public void hint(NodeReachable hint, long nanos) {
    if (hint.reachable() && !arrived.contains(hint.node())) {
      hinted.put(hint.node(), nanos);
    }
  }

  public void heartbeat(String node) {
    arrived.add(node);
    hinted.remove(node);
  }

  /** A chunkserver is expected while the hints go on. */
  boolean expectsMore(long nanos) {
    return hinted.values().stream().anyMatch(last -> nanos - last < suspectNanos);
  }
}
