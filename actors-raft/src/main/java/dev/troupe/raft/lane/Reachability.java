package dev.troupe.raft.lane;

import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;

/**
 * The verdict on a peer of this node's failure detector in Pekko Cluster. The verdicts that other
 * members gossip say nothing about this node's connections.
 */
enum Reachability {
  REACHABLE,
  UNREACHABLE,

  /** There is no cluster, the peer is no member, or only other members monitor it. */
  UNMONITORED;

  private static final Set<String> CLUSTER_PROVIDERS =
      Set.of("cluster", "org.apache.pekko.cluster.ClusterActorRefProvider");

  static Function<Address, Reachability> in(ActorSystem<?> system) {
    return CLUSTER_PROVIDERS.contains(system.settings().config().getString("pekko.actor.provider"))
        ? new ClusterDetector(system)
        : peer -> UNMONITORED;
  }

  /** Loaded only in a cluster, as pekko-cluster is an optional dependency. */
  private record ClusterDetector(ActorSystem<?> system) implements Function<Address, Reachability> {
    @Override
    public Reachability apply(Address peer) {
      var detector = Cluster.get(system).failureDetector();
      if (!detector.isMonitoring(peer)) {
        return UNMONITORED;
      }
      return detector.isAvailable(peer) ? REACHABLE : UNREACHABLE;
    }
  }
}
