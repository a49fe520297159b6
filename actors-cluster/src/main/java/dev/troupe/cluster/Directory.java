package dev.troupe.cluster;

import dev.troupe.net.Address;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * The members of Pekko's cluster that run Troupe, as this node sees them. All of it is a hint: it
 * may be late, and no system's safety rests on it.
 */
public interface Directory {
  /** The role of every member that has a {@link ClusterNode}. */
  String CLUSTER_NODE = "cluster-node";

  /** The role of a node of {@code troupe} that has no member in any group, whatever it plays. */
  String NO_VOTE = "no-vote";

  /**
   * A member, dead or alive, until the cluster has downed it.
   *
   * @param roles the systems that it runs
   * @param host of its data lane
   * @param port of its data lane
   * @param reachable false while the failure detector has no heartbeat of it
   * @param system the address of its ActorSystem
   */
  record Node(
      String name,
      SortedSet<String> roles,
      String host,
      int port,
      boolean reachable,
      org.apache.pekko.actor.Address system) {
    /** An actor that is registered there under this name. */
    public Address address(String actor) {
      return new Address(name, host, port, actor);
    }
  }

  /** All nodes by name, this one included; it may take a moment until they are there. */
  SortedMap<String, Node> nodes();

  /**
   * Whether a reachable member has joined lately, and {@link #nodes} shows none of its systems yet.
   * Their announcements come by gossip, later than the member.
   */
  @InternalApi
  default boolean awaitsAnnouncements() {
    return false;
  }

  /** Those with a role, in the order of their names. */
  default List<Node> playing(String role) {
    return nodes().values().stream().filter(node -> node.roles().contains(role)).toList();
  }

  /**
   * Tells the whole of {@link #nodes} now and at every change. The listener runs on a thread of
   * Pekko's and must not block.
   */
  void subscribe(Consumer<SortedMap<String, Node>> listener);

  /** The cluster role by which a node that knows its lane before its start makes itself known. */
  static String laneRole(String name, String host, int port) {
    return new Announcement(name, host, port, CLUSTER_NODE).asClusterRole();
  }
}
