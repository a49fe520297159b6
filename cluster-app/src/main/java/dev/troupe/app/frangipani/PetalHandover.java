package dev.troupe.app.frangipani;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.NodeView;
import dev.troupe.cluster.voters.Handover;
import java.util.List;
import java.util.Locale;

/**
 * Whether Petal can do without a node, by the nodes' statuses. The manager moves the partitions of
 * a retiring node, and drops it from a partition only when all new replicas have caught up.
 */
final class PetalHandover {
  private PetalHandover() {}

  static Handover of(String node, ClusterView cluster) {
    List<NodeView> servers = PetalRemoval.servers(cluster.nodes());
    if (servers.isEmpty()) {
      return Handover.waiting("no Petal server answers");
    }
    JsonNode map = PetalRemoval.latestMap(servers);
    if (map.path("epoch").asLong() == 0) {
      return Handover.waiting("Petal has no map");
    }
    for (JsonNode replicas : map.path("replicaSets")) {
      if (replicas.isEmpty()) {
        return Handover.waiting("some partitions have no live copy; " + whoIsAway(cluster));
      }
    }
    PetalRemoval removal = PetalRemoval.of(node, voters(cluster), cluster.nodes());
    if (!removal.hasCopies() && map.path("partitionsByNode").path(node).asInt() == 0) {
      return Handover.DONE;
    } else if (removal.hasHeir()) {
      return progress(node, map, servers, cluster);
    } else if (cluster.nodes().stream().anyMatch(it -> !it.reachable())) {
      return Handover.waiting("no other Petal server answers; " + whoIsAway(cluster));
    }
    return removal.hasData()
        ? Handover.refused(node + " has the only Petal server")
        : Handover.DONE;
  }

  static Handover refill(ClusterView cluster) {
    List<NodeView> servers = PetalRemoval.servers(cluster.nodes());
    int degraded = PetalRemoval.latestMap(servers).path("degradedPartitions").asInt();
    long bytes =
        servers.stream().mapToLong(it -> PetalRemoval.petal(it).path("usedBytes").asLong()).sum();
    return degraded == 0
        ? Handover.DONE
        : Handover.moving(
            String.format(
                Locale.ROOT,
                "%d partitions lack a copy, %.1f MB are stored",
                degraded,
                bytes / 1e6));
  }

  /** A partition may take long, so the bytes on the other servers show that it moves. */
  private static Handover progress(
      String node, JsonNode map, List<NodeView> servers, ClusterView cluster) {
    long elsewhere =
        servers.stream()
            .filter(it -> !it.place().name().equals(node))
            .mapToLong(it -> PetalRemoval.petal(it).path("usedBytes").asLong())
            .sum();
    String words =
        String.format(
            Locale.ROOT,
            "%d partitions to move, %.1f MB on the other servers",
            map.path("partitionsByNode").path(node).asInt(),
            elsewhere / 1e6);
    boolean allThere = cluster.nodes().stream().allMatch(NodeView::reachable);
    return Handover.moving(allThere ? words : words + "; " + whoIsAway(cluster));
  }

  private static String whoIsAway(ClusterView cluster) {
    return "nodes that do not answer: " + cluster.silent();
  }

  private static JsonNode voters(ClusterView cluster) {
    return cluster.leaderStatus(ClusterView.STORE).orElse(MissingNode.getInstance()).path("voters");
  }
}
