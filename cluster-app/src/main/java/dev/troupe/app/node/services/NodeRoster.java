package dev.troupe.app.node.services;

import dev.troupe.app.node.membership.NonVoterList;
import dev.troupe.app.node.settings.Member;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.raft.version.Roster;
import dev.troupe.raft.version.Roster.Role;
import dev.troupe.shards.StoreNode;
import java.util.Map;
import java.util.TreeMap;

/** Tells the cluster version of the nodes that a node's file and its list of non-voters name. */
record NodeRoster(ClusterNode node, NodeSettings settings) {

  void start() {
    node.followVersion(settings.votes() ? this::ofVoter : this::ofNonVoter);
  }

  /** The file may list a removed node, so a member of the store awaits those in its log instead. */
  private Roster ofVoter() {
    Map<String, String> withStore = new TreeMap<>();
    Map<String, String> awaited = new TreeMap<>();
    for (Member member : settings.members().values()) {
      (member.roles().contains(StoreNode.ROLE) ? withStore : awaited)
          .put(member.name(), member.address());
    }
    Map<String, String> founders = withStore.isEmpty() ? Map.copyOf(awaited) : withStore;
    if (!withStore.containsKey(settings.name())) {
      awaited.putAll(withStore);
    }
    NonVoterList.of(node.system()).entries().all().stream()
        .filter(entry -> entry.holdsData() && !entry.removed())
        .forEach(entry -> awaited.put(entry.name(), entry.address()));
    boolean founds = founders.containsKey(settings.name()) && !settings.joins();
    return Roster.of(settings.name(), founds ? Role.FOUNDER : Role.VOTER, founders, awaited);
  }

  private Roster ofNonVoter() {
    Map<String, String> voters = new TreeMap<>();
    node.directory().nodes().values().stream()
        .filter(other -> !other.roles().contains(Directory.NO_VOTE))
        .forEach(other -> voters.put(other.name(), other.system().toString()));
    return Roster.of(settings.name(), Role.FOLLOWER, voters, Map.of());
  }
}
