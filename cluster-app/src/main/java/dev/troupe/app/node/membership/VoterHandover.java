package dev.troupe.app.node.membership;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.NodeView;
import dev.troupe.cluster.voters.GroupVotes;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.raft.Configuration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies {@link GroupVotes} to the nodes' statuses. Each voter has all of a group's data. */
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
    }
    Configuration members = voters(store.get());
    Set<String> present = members.allVoters();
    present.removeAll(cluster.away(ClusterView.STORE));
    return Handover.firstObstacle(
        Stream.concat(
            Stream.of(new GroupVotes(ClusterView.STORE, members, present))
                .filter(it -> members.isVoter(node))
                .map(it -> it.allow(Set.of(), Set.of(node))),
            roleGroupsOf(node, cluster).map(it -> ofRoleGroup(node, playsStore, it))));
  }

  private static Handover ofRoleGroup(String node, boolean playsStore, GroupVotes votes) {
    Handover without = votes.allow(Set.of(), Set.of(node));
    if (without.state() == Handover.State.REFUSED) {
      return votes.present().stream().allMatch(node::equals)
          ? Handover.refused(
              without.words() + ". Give another node its role, or give up its data by --force")
          : Handover.waiting("no other node votes in the group " + votes.group() + " yet");
    }
    return playsStore
            || votes.members().isQuorum(it -> !it.equals(node) && votes.present().contains(it))
        ? without
        : Handover.waiting(
            "the group %s has no majority without %s. It needs a further node with its role"
                .formatted(votes.group(), node));
  }

  /** Those in which a node votes, also if the asked node has no member of them. */
  static Stream<GroupVotes> roleGroupsOf(String node, ClusterView cluster) {
    return RoleVoters.GROUPS.stream()
        .flatMap(
            group ->
                latest(group, cluster).stream()
                    .map(status -> new GroupVotes(group, voters(status), playing(group, cluster))))
        .filter(it -> it.members().isVoter(node));
  }

  private static Set<String> playing(String group, ClusterView cluster) {
    return cluster.nodes().stream()
        .filter(it -> it.services().has(group))
        .map(it -> it.place().name())
        .collect(Collectors.toSet());
  }

  private static Configuration voters(JsonNode group) {
    return new Configuration(
        named(group.path("voters")), named(group.path("outgoing")), new TreeMap<>());
  }

  static SortedMap<String, String> named(JsonNode members) {
    SortedMap<String, String> all = new TreeMap<>();
    members.properties().forEach(it -> all.put(it.getKey(), it.getValue().asText()));
    return all;
  }

  /** Empty if the cluster lacks the group, or has not founded it yet. */
  static Optional<JsonNode> latest(String group, ClusterView cluster) {
    return cluster.nodes().stream()
        .map(NodeView::services)
        .map(services -> services.path(group))
        .filter(status -> status.path("term").asLong() > 0)
        .max(
            Comparator.<JsonNode>comparingLong(status -> status.path("term").asLong())
                .thenComparingLong(status -> status.path("commit").asLong()));
  }
}
