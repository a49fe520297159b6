package dev.troupe.app.gfs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.node.Handover;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.ops.ClusterView;
import dev.troupe.app.ops.NodeView;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.Retirement;
import dev.troupe.net.Address;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Has the master retire a node's chunkserver, and tells the operator how far that is. */
final class GfsHandover {
  private static final int LIMIT_SECONDS = 3;

  private GfsHandover() {}

  static CompletionStage<Handover> retire(NodeContext here, String node, ClusterView cluster) {
    if (hasPinnedMasters(node, cluster)) {
      return CompletableFuture.completedFuture(
          Handover.refused(
              "the masters are pinned to " + node + ", and no file opens without them"));
    }
    boolean isAlone =
        cluster.nodes().stream()
            .filter(other -> !other.place().name().equals(node))
            .allMatch(other -> other.reachable() && !other.services().has(GfsService.NAME));
    if (isAlone) {
      return CompletableFuture.completedFuture(
          Handover.refused(node + " has the only chunkserver"));
    }
    return ask(here, gfs -> gfs.retire(node)).thenApply(GfsHandover::of);
  }

  static CompletionStage<?> keep(NodeContext here, String node) {
    return ask(here, gfs -> gfs.endRetirement(node));
  }

  private static boolean hasPinnedMasters(String node, ClusterView cluster) {
    List<JsonNode> services =
        cluster.nodes().stream().filter(NodeView::votes).<JsonNode>map(NodeView::services).toList();
    return services.stream()
        .anyMatch(one -> !one.has("masters") && one.at("/gfs/master").asText().equals(node));
  }

  private static Handover of(Retirement now) {
    if (now.mayLeave()) {
      return Handover.DONE;
    } else if (!now.obstacle().isEmpty()) {
      return Handover.waiting(now.obstacle());
    }
    String left =
        String.format(Locale.ROOT, "%d chunks to move, %.1f MB", now.chunks(), now.bytes() / 1e6);
    return Handover.moving(now.remark().isEmpty() ? left : left + ", " + now.remark());
  }

  private static <T> CompletionStage<T> ask(
      NodeContext here, Function<Gfs, CompletionStage<T>> request) {
    List<Address> nodes =
        here.cluster().playing(GfsService.NAME).stream()
            .map(node -> node.address(GfsActors.CHUNK_SERVER))
            .toList();
    if (nodes.isEmpty()) {
      return CompletableFuture.failedFuture(new TimeoutException("no node with the role is up"));
    }
    Gfs gfs = Gfs.connect(here.system(), here.network(), nodes);
    return request
        .apply(gfs)
        .toCompletableFuture()
        .orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS)
        .whenComplete((answer, failure) -> gfs.close())
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    failure.getCause() instanceof TimeoutException
                        ? new TimeoutException(
                            "the master does not answer, or runs an earlier version")
                        : failure));
  }
}
