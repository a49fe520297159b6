package dev.troupe.app.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ops.ClusterView;
import dev.troupe.app.ops.Majority;
import dev.troupe.app.ops.NodeView;
import dev.troupe.cluster.voters.Handover;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Whether the Raft groups can do without a node's votes. Each voter has all of a group's data. */
final class VoterHandover {

  private VoterHandover() {}

  /**
   * @param playsStore if not, the node keeps its votes for as long as the others' files list it
   *     (see {@link RoleVoters}), so its groups must be able to go on while it is off
   */
  static Handover of(String node, boolean playsStore, ClusterView cluster) {
    Optional<JsonNode> store = cluster.leaderStatus(ClusterView.STORE);
    if (store.isEmpty()) {
      return Handover.waiting("nobody leads");
    } else if (isOnlyVoter(node, store.get())) {
      return Handover.refused("a group cannot be without voters");
    }
    Handover handover = withoutVote(node, store.get(), cluster.away(ClusterView.STORE), "");
    for (String group : RoleVoters.GROUPS) {
      Optional<JsonNode> status = latest(group, cluster).filter(it -> it.path("voters").has(node));
      if (handover.equals(Handover.DONE) && status.isPresent()) {
        handover = ofRoleGroup(node, playsStore, group, status.get(), cluster);
      }
    }
    return handover;
  }

  private static Handover ofRoleGroup(
      String node, boolean playsStore, String group, JsonNode status, ClusterView cluster) {
    Set<String> away = new TreeSet<>();
    status.path("voters").fieldNames().forEachRemaining(away::add);
    List<String> playing =
        cluster.nodes().stream()
            .filter(it -> it.services().has(group))
            .map(it -> it.place().name())
            .toList();
    away.removeAll(playing);
    if (isOnlyVoter(node, status)) {
      return playing.stream().allMatch(node::equals)
          ? Handover.refused(
              "%s is the only node of the group %s. Give another node its role, or give up its data by --force"
                  .formatted(node, group))
          : Handover.waiting("no other node votes in the group " + group + " yet");
    } else if (playsStore) {
      return withoutVote(node, status, away, " in the group " + group);
    }
    away.add(node);
    return Majority.of(status, away).mayFail() < 0
        ? Handover.waiting(
            "the group %s has no majority without %s. It needs a further node with its role"
                .formatted(group, String.join(" and ", away)))
        : Handover.DONE;
  }

  /** A leader would append the change all the same, and could commit nothing after it. */
  private static Handover withoutVote(String node, JsonNode group, Set<String> away, String where) {
    ObjectNode after = group.deepCopy();
    if (after.withObjectProperty("voters").remove(node) == null) {
      return Handover.DONE;
    }
    Majority majority = Majority.of(after, away);
    return majority.mayFail() < 0
        ? Handover.waiting(
            "the voters that stay%s are no majority while %s is away"
                .formatted(where, String.join(" and ", majority.away())))
        : Handover.DONE;
  }

  private static boolean isOnlyVoter(String node, JsonNode group) {
    return group.path("voters").has(node) && group.path("voters").size() == 1;
  }

  /** Also in a group of which the asked node has no member. */
  static boolean votesInARoleGroup(String node, ClusterView cluster) {
    return RoleVoters.GROUPS.stream()
        .flatMap(group -> latest(group, cluster).stream())
        .anyMatch(status -> status.path("voters").has(node) || status.path("outgoing").has(node));
  }

  /** Empty if the cluster lacks the group, or has not founded it yet. */
  private static Optional<JsonNode> latest(String group, ClusterView cluster) {
    return cluster.nodes().stream()
        .map(NodeView::services)
        .map(services -> services.path(group))
        .filter(status -> status.path("term").asLong() > 0)
        .max(
            Comparator.<JsonNode>comparingLong(status -> status.path("term").asLong())
                .thenComparingLong(status -> status.path("commit").asLong()));
  }
}
