package dev.troupe.app.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ops.ClusterView;
import dev.troupe.app.ops.Majority;
import dev.troupe.app.ops.NodeView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Whether the Raft groups can do without a node's votes. Each voter has all of a group's data. */
final class VoterHandover {
  private VoterHandover() {}

  static Handover of(String node, ClusterView cluster) {
    Optional<JsonNode> leader = cluster.leaderStatus(ClusterView.STORE);
    if (leader.isEmpty()) {
      return Handover.waiting("nobody leads");
    }
    ObjectNode after = leader.get().deepCopy();
    if (after.withObjectProperty("voters").remove(node) == null) {
      return ofRoleGroups(node, cluster);
    } else if (after.path("voters").isEmpty()) {
      return Handover.refused("a group cannot be without voters");
    }
    // The leader would append the change all the same, and could commit nothing after it.
    Majority majority = Majority.of(after, cluster.away(ClusterView.STORE));
    return majority.mayFail() < 0
        ? Handover.waiting(
            "the voters that stay are no majority while %s is away"
                .formatted(String.join(" and ", majority.away())))
        : Handover.DONE;
  }

  /**
   * A node without the store keeps its votes for as long as the others' files list it (see {@link
   * RoleVoters}), so those groups must be able to go on while it is off.
   */
  private static Handover ofRoleGroups(String node, ClusterView cluster) {
    for (NodeView other : cluster.nodes()) {
      if (other.place().name().equals(node) && other.services().has(StoreService.NAME)) {
        return Handover.DONE; // an earlier try has removed it from the store's group alone
      }
    }
    Set<String> off = new TreeSet<>(Set.of(node));
    cluster.nodes().stream()
        .filter(it -> !it.reachable())
        .forEach(it -> off.add(it.place().name()));
    for (NodeView other : cluster.nodes()) {
      for (String group : List.of(RoleVoters.MASTERS.group(), RoleVoters.ZOOKEEPER.group())) {
        JsonNode status = other.services().path(group);
        if (status.path("voters").has(node) && Majority.of(status, off).mayFail() < 0) {
          return Handover.waiting("the group " + group + " has no majority without " + node);
        }
      }
    }
    return Handover.DONE;
  }
}
