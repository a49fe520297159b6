package dev.troupe.app.gfs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.node.Handover;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.ops.ClusterView;
import dev.troupe.app.ops.NodeView;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.cluster.ChunkHandover;
import dev.troupe.net.Address;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Has the master retire a node's chunkserver, and tells the operator how far that is. */
final class GfsHandover {

  private GfsHandover() {}

  static CompletionStage<Handover> retire(NodeContext here, String node, ClusterView cluster) {
    if (hasPinnedMasters(node, cluster)) {
      return CompletableFuture.completedFuture(
          Handover.refused(
              "the masters are pinned to " + node + ", and no file opens without them"));
    }
    return new ChunkHandover(() -> connect(here))
        .retire(node, cluster.isAloneWith(GfsService.NAME, node))
        .thenApply(Handover::of);
  }

  static CompletionStage<?> keep(NodeContext here, String node) {
    return new ChunkHandover(() -> connect(here)).keep(node);
  }

  private static boolean hasPinnedMasters(String node, ClusterView cluster) {
    List<JsonNode> services =
        cluster.nodes().stream().filter(NodeView::votes).<JsonNode>map(NodeView::services).toList();
    return services.stream()
        .anyMatch(one -> !one.has("masters") && one.at("/gfs/master").asText().equals(node));
  }

  private static Gfs connect(NodeContext here) {
    List<Address> nodes =
        here.cluster().playing(GfsService.NAME).stream()
            .map(node -> node.address(GfsActors.CHUNK_SERVER))
            .toList();
    if (nodes.isEmpty()) {
      throw new IllegalStateException("no node with the role is up");
    }
    return Gfs.connect(here.system(), here.network(), nodes);
  }
}
