package dev.troupe.app.node;

import dev.troupe.cluster.Directory;
import dev.troupe.net.Address;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;

/**
 * Which nodes the cluster has, what each plays, where its data lane is, and whether it seems to be
 * alive: as this node sees it now. All that depends on how the cluster forms is behind it.
 */
public interface ClusterDirectory {

  /**
   * A node that the cluster knows, dead or alive.
   *
   * @param name of the node
   * @param roles the services that it plays, and {@link Directory#NO_VOTE} if it has no vote
   * @param host of its data lane
   * @param port of its data lane
   * @param reachable false while the failure detector has no sign of life of it
   */
  record Node(String name, SortedSet<String> roles, String host, int port, boolean reachable) {

    /** False for a node that has joined by seeds: its roles give it no member in any group. */
    public boolean votes() {
      return !roles.contains(Directory.NO_VOTE);
    }

    /** An actor that is registered there under this name. */
    public Address address(String actor) {
      return new Address(name, host, port, actor);
    }
  }

  /** All nodes by name, this one included; it may take a moment until they are there. */
  SortedMap<String, Node> nodes();

  /** Those that play a service, in the order of their names. */
  default List<Node> playing(String role) {
    return nodes().values().stream().filter(node -> node.roles().contains(role)).toList();
  }

  /**
   * Tells of every change, as the whole of {@link #nodes}, beginning with how things stand now. The
   * listener runs on a thread of Pekko's and must not block: tell an actor.
   */
  void subscribe(Consumer<SortedMap<String, Node>> listener);
}
