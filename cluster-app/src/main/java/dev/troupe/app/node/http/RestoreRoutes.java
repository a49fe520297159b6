package dev.troupe.app.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.health.RestoreKeeper;
import dev.troupe.app.node.services.RunningNode;
import dev.troupe.app.place.RestoreMark;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.NodeView;
import dev.troupe.net.users.Users;
import dev.troupe.raft.version.ClusterVersion;
import dev.troupe.shards.StoreNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * The node's side of {@code MarkClient}. An IllegalStateException tells of a refusal that may pass.
 */
record RestoreRoutes(RunningNode node, NodeStatuses others) {
  private static final int MAX_BYTES = 16 << 10;

  NodeService.Route route() {
    Users.get(node.system()).gate().setKeeper(mark -> offer(mark, /* storeOnly= */ true));
    return LongCalls.ofNode(node, RestoreMark.FIELD, e -> 503)
        .route(Map.of(RestoreMark.PATH, this::serve));
  }

  private void serve(LongCalls.Call call) throws IOException {
    String mark = new String(call.body().readNBytes(MAX_BYTES + 1), UTF_8);
    call.answer(call.await(offer(mark, /* storeOnly= */ false)).orElse(""));
  }

  private CompletionStage<Optional<String>> offer(String json, boolean storeOnly) {
    return node.status().thenCompose(others::all).thenCompose(all -> offer(json, storeOnly, all));
  }

  private CompletionStage<Optional<String>> offer(String json, boolean storeOnly, ObjectNode all) {
    ClusterView view = ClusterView.ofNodes(all);
    RestoreMark newest = view.restore();
    if (json.isEmpty()) {
      require(view, false, NodeView::reachable);
      return CompletableFuture.completedFuture(Optional.of(newest.json().toString()));
    }
    requireValid(json.length() <= MAX_BYTES, "the mark of a restore is too long");
    RestoreMark next = RestoreMark.parse(json);
    requireValid(
        !storeOnly || (isOfStore(newest) && isOfStore(next)),
        "a restore of other services needs an administrator, with --data or --config");
    requireValid(
        next.number() == newest.number() + 1 || next.equals(newest),
        "another command has taken this restore over");
    Optional<String> tooOld = ClusterVersion.get(node.system()).refusal(7, "this restore");
    if (tooOld.isPresent() && next.closed().isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    } else if (tooOld.isPresent()) {
      throw new IllegalStateException(tooOld.get());
    }
    require(view, next.needsAllNodes(), NodeView::reachable);
    Map<String, CompletableFuture<Boolean>> kept = new TreeMap<>();
    UserRoutes.nodes(all.path("nodes"))
        .present()
        .forEach((name, at) -> kept.put(name, RestoreKeeper.of(node.system()).send(at, next)));
    return CompletableFuture.allOf(kept.values().toArray(CompletableFuture[]::new))
        .thenApply(
            done -> {
              require(
                  view,
                  next.needsAllNodes(),
                  it -> it.reachable() && kept.get(it.place().name()).join());
              return Optional.of(json);
            });
  }

  private static boolean isOfStore(RestoreMark mark) {
    Set<String> store = Set.of(StoreNode.ROLE);
    return store.containsAll(mark.source().services()) && store.containsAll(mark.closed());
  }

  private static void requireValid(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  private static void require(ClusterView view, boolean all, Predicate<NodeView> isThere) {
    List<NodeView> needed =
        view.nodes().stream()
            .filter(it -> all || (it.votes() && !view.nonVoters().containsKey(it.place().name())))
            .toList();
    List<String> missing =
        needed.stream().filter(isThere.negate()).map(it -> it.place().name()).toList();
    if (all ? !missing.isEmpty() : 2 * missing.size() >= needed.size()) {
      throw new IllegalStateException(
          "%s must note this restore, so that no client takes a part of the backup for all of it; %s did not. Start those nodes, make room on their disks, or remove them"
              .formatted(all ? "all nodes" : "most voters", String.join(", ", missing)));
    }
  }
}
