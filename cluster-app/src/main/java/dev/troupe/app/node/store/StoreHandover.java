package dev.troupe.app.node.store;

import dev.troupe.app.client.ShardsClient;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.shards.GroupHandover;
import dev.troupe.shards.ShardedStore;
import dev.troupe.shards.StoreNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Moves the groups of a spread store away from a node that leaves. */
public final class StoreHandover {
  private StoreHandover() {}

  /** This node's part of the store, if it has one and knows that the store is spread. */
  public static Optional<ShardedStore> ifSpread(ActorSystem<?> system) {
    return StoreNode.ifStarted(system)
        .map(StoreNode::client)
        .filter(store -> store.hosting().spread());
  }

  public static boolean holdsKeys(ActorSystem<?> system, String node) {
    return ifSpread(system).filter(store -> !store.hosting().groupsOn(node).isEmpty()).isPresent();
  }

  static CompletionStage<Handover> of(ActorSystem<?> system, String leaving, ClusterView cluster) {
    if (ifSpread(system).isPresent()) {
      return new GroupHandover(StoreNode.get(system)).retire(leaving, false);
    }
    boolean spread =
        cluster.nodes().stream()
            .anyMatch(
                it -> it.services().path(StoreNode.ROLE).path(ShardsClient.SPREAD).asBoolean());
    return CompletableFuture.completedFuture(
        spread ? Handover.waiting("this node does not know where the groups are") : Handover.DONE);
  }
}
