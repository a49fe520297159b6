package dev.troupe.app.node.membership;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.Directory;
import dev.troupe.raft.RaftStatus;
import dev.troupe.shards.StoreNode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;

/**
 * Which nodes there may be besides this one, and which of them are missed when they are silent. The
 * store's log has the last word on who plays the store; on the others its settings and the cluster.
 */
public final class NamedNodes {

  /**
   * A node of which this one has heard.
   *
   * @param address of its ActorSystem
   * @param playsStore so that it is missed only if the store's log names it
   * @param seemsLost the cluster has no sign of life of it
   */
  public record Named(String address, boolean playsStore, boolean seemsLost) {}

  private NamedNodes() {}

  /** By name, without this node. */
  public static SortedMap<String, Named> of(
      NodeSettings settings,
      List<RaftStatus> groups,
      CurrentClusterState cluster,
      NonVoterList nonVoters) {
    SortedMap<String, Named> named = new TreeMap<>();
    nonVoters
        .current(cluster)
        .forEach((name, entry) -> named.put(name, new Named(entry.address(), false, true)));
    // The file may list a node that was replaced long ago. The log and the cluster name the others.
    boolean hasLog =
        RoleGroup.find(groups, ClusterView.STORE).filter(it -> it.commit() > 0).isPresent();
    for (var listed : settings.members().values()) {
      boolean playsStore = listed.roles().contains(StoreNode.ROLE);
      named.put(listed.name(), new Named(listed.address(), playsStore, playsStore && hasLog));
    }
    groups.stream()
        .filter(group -> group.group().equals(ClusterView.STORE))
        .map(group -> settings.addresses().resolve(group.configuration().members()))
        .flatMap(members -> members.entrySet().stream())
        .forEach(it -> named.put(it.getKey(), new Named(it.getValue(), true, false)));
    Set<Member> lost = cluster.getUnreachable();
    for (Member member : cluster.getMembers()) {
      String address = member.address().toString();
      MemberDirectory.name(member)
          .filter(name -> !(member.hasRole(Directory.NO_VOTE) && nonVoters.isRemoved(name)))
          .filter(name -> !named.containsKey(name) || named.get(name).address().equals(address))
          .ifPresent(
              name ->
                  named.put(
                      name,
                      new Named(
                          address,
                          member.hasRole(StoreNode.ROLE) && !member.hasRole(Directory.NO_VOTE),
                          lost.contains(member))));
    }
    named.remove(settings.name());
    return named;
  }

  /** Those whom the voters' statuses name: a node without a vote has neither log nor list. */
  public static SortedMap<String, Named> inStatuses(Collection<JsonNode> statuses) {
    SortedMap<String, Named> named = new TreeMap<>();
    for (JsonNode status : statuses) {
      for (JsonNode group : status.path("groups")) {
        // The members of a spread store's other groups need not be voters.
        if (group.path("group").asText().equals(ClusterView.STORE)) {
          ClusterView.KINDS.forEach(kind -> putAll(group.path(kind), true, named));
        }
      }
      putAll(status.path(ClusterView.NON_VOTERS), false, named);
    }
    return named;
  }

  private static void putAll(JsonNode addresses, boolean playsStore, Map<String, Named> named) {
    addresses
        .properties()
        .forEach(it -> named.put(it.getKey(), new Named(it.getValue().asText(), playsStore, true)));
  }

  /**
   * Those of the silent ones that belong to the cluster: not who was removed and is gone.
   *
   * @param answers the status of each node that has told it
   */
  public static Set<String> missed(Map<String, Named> silent, List<? extends JsonNode> answers) {
    Optional<JsonNode> log =
        answers.stream()
            .flatMap(node -> StreamSupport.stream(node.path("groups").spliterator(), false))
            .filter(group -> group.path("group").asText().equals(ClusterView.STORE))
            .filter(group -> !group.path("voters").isEmpty())
            .max(
                Comparator.<JsonNode>comparingLong(group -> group.path("term").asLong())
                    .thenComparingLong(group -> group.path("commit").asLong()));
    Set<String> missed = new TreeSet<>(silent.keySet());
    missed.removeIf(
        name ->
            log.isPresent()
                && silent.get(name).playsStore()
                && ClusterView.KINDS.stream().noneMatch(kind -> log.get().path(kind).has(name)));
    return missed;
  }
}
