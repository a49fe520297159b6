package dev.troupe.app.node.membership;

import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.cluster.Directory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How a node enters the cluster's {@link Directory}. It tells its roles and its data lane in its
 * cluster roles, so they are known as soon as the node is.
 */
public final class MemberDirectory {
  private static final String LANE = "lane ";

  private MemberDirectory() {}

  /** The cluster roles by which a node tells the others of itself. */
  public static List<String> clusterRoles(NodeSettings settings) {
    List<String> roles = new ArrayList<>(settings.roles());
    if (!settings.votes()) {
      roles.add(Directory.NO_VOTE);
    }
    Integer port = settings.ports().get(DeclaredPort.DATA);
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
}
