package dev.troupe.app.node.services;

import dev.troupe.app.metrics.NodeMetrics;
import dev.troupe.app.node.NodeStatus;
import dev.troupe.app.node.health.LastChanges;
import dev.troupe.app.node.health.RestoreKeeper;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.RestoreMark;
import dev.troupe.shards.StoreNode;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * A node on one ActorSystem, as its HTTP routes see it.
 *
 * @param generation counts the node's ActorSystems, from 1
 * @param changes by group
 */
public record RunningNode(
    ActorSystem<?> system,
    NodeSettings settings,
    int generation,
    PlayedServices services,
    NodeMetrics metrics,
    Map<String, LastChanges> changes) {

  /** How this node stands, its members of groups and its services. */
  public CompletionStage<NodeStatus> status() {
    return services.stand(settings.statusLimit()).thenApply(this::withRestore);
  }

  /** The services stay ready, so that {@code up} succeeds and the restore can go on. */
  private NodeStatus withRestore(NodeStatus status) {
    RestoreMark mark = RestoreKeeper.of(system).mark();
    for (String role : mark.source().services()) {
      if (status.services().containsKey(role)) {
        status.services().get(role).degrade(RestoreMark.DAMAGE);
      }
    }
    boolean serves = status.ready() && !mark.closed().contains(StoreNode.ROLE);
    return new NodeStatus(status.groups(), status.services(), serves);
  }

  /** When this node's member of a group last changed. */
  public LastChanges changes(String group) {
    return changes.getOrDefault(group, LastChanges.NONE);
  }

  /** What this node's cluster looks like from here. */
  public ClusterEvent.CurrentClusterState cluster() {
    return Cluster.get(system).state();
  }

  public String clusterStatus() {
    return Cluster.get(system).selfMember().status().toString();
  }
}
