package dev.troupe.app.node.membership;

import dev.troupe.app.node.ClusterDirectory;
import dev.troupe.app.node.NodeSettings;
import dev.troupe.app.node.ServiceCatalog;
import dev.troupe.app.ops.NodePort;
import dev.troupe.cluster.Directory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * The cluster's {@link Directory} with the services' roles alone. A node tells its roles and its
 * data lane in its cluster roles, so they are known as soon as the node is.
 */
@InternalApi
public record MemberDirectory(Directory all) implements ClusterDirectory {
  private static final String LANE = "lane ";

  /** The cluster roles by which a node tells the others of itself. */
  public static List<String> clusterRoles(NodeSettings settings) {
    List<String> roles = new ArrayList<>(settings.roles());
    if (!settings.votes()) {
      roles.add(Directory.NO_VOTE);
    }
    Integer port = settings.ports().get(NodePort.DATA);
    if (port != null) {
      roles.add(Directory.laneRole(settings.name(), settings.self().host(), port));
      roles.add(Directory.CLUSTER_NODE);
    }
    return roles;
  }

  /** The name of the node that a member is, if it tells it. */
  public static Optional<String> name(org.apache.pekko.cluster.Member member) {
    return member.getRoles().stream()
        .filter(role -> role.startsWith(LANE))
        .map(role -> role.substring(LANE.length()).split(" ", 2)[0])
        .findFirst();
  }

  @Override
  public SortedMap<String, Node> nodes() {
    return withServices(all.nodes());
  }

  @Override
  public void subscribe(Consumer<SortedMap<String, Node>> listener) {
    all.subscribe(nodes -> listener.accept(withServices(nodes)));
  }

  private static SortedMap<String, Node> withServices(SortedMap<String, Directory.Node> nodes) {
    SortedMap<String, Node> shown = new TreeMap<>();
    for (Directory.Node node : nodes.values()) {
      SortedSet<String> roles = new TreeSet<>(node.roles());
      roles.removeIf(
          role -> !ServiceCatalog.names().contains(role) && !role.equals(Directory.NO_VOTE));
      shown.put(
          node.name(), new Node(node.name(), roles, node.host(), node.port(), node.reachable()));
    }
    return Collections.unmodifiableSortedMap(shown);
  }
}
