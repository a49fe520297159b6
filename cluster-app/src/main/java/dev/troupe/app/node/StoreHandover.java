package dev.troupe.app.node;

import dev.troupe.app.ops.ClusterView;
import dev.troupe.app.ops.ShardsClient;
import dev.troupe.shards.Hosting;
import dev.troupe.shards.ShardedStore;
import dev.troupe.shards.StoreNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Moves the groups of a spread store away from a node that leaves. */
final class StoreHandover {
  private StoreHandover() {}

  /** This node's part of the store, if it has one and knows that the store is spread. */
  static Optional<ShardedStore> ifSpread(ActorSystem<?> system) {
    return StoreNode.ifStarted(system)
        .map(StoreNode::client)
        .filter(store -> store.hosting().spread());
  }

  static boolean holdsKeys(ActorSystem<?> system, String node) {
    return ifSpread(system).filter(store -> !store.hosting().groupsOn(node).isEmpty()).isPresent();
  }

  static CompletionStage<Handover> of(ActorSystem<?> system, String leaving, ClusterView cluster) {
    Optional<ShardedStore> own = ifSpread(system);
    if (own.isPresent()) {
      var admin = own.get().admin();
      return admin
          .retire(leaving)
          .thenCompose(groups -> admin.hosting())
          .thenApply(now -> of(now, leaving));
    }
    boolean spread =
        cluster.nodes().stream()
            .anyMatch(
                it -> it.services().path(StoreService.NAME).path(ShardsClient.SPREAD).asBoolean());
    return CompletableFuture.completedFuture(
        spread ? Handover.waiting("this node does not know where the groups are") : Handover.DONE);
  }

  private static Handover of(Hosting now, String leaving) {
    List<String> groups = now.groupsOn(leaving);
    String names = String.join(", ", groups);
    if (groups.isEmpty()) {
      return Handover.DONE;
    }
    return groups.stream().anyMatch(now.moving()::contains)
        ? Handover.moving("its members of " + names + " move")
        : Handover.waiting("too few other nodes are up to take its members of " + names);
  }
}
