package dev.troupe.app.node.formation;

import dev.troupe.app.node.settings.Member;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.status.ClusterView;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftNotice;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.transport.MemberAddresses;
import dev.troupe.shards.StoreNode;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** What this node's member of the store's group tells of who leads it and who is in it. */
final class StoreMembership {

  private final NodeSettings settings;
  private final MemberAddresses addresses;
  private final Set<String> former = new HashSet<>();
  private Configuration configuration = Configuration.NONE;
  private long term;

  StoreMembership(NodeSettings settings) {
    this.settings = settings;
    this.addresses = settings.addresses();
    // Without a store the first node by name stands in for the one that leads.
    boolean hasStore = settings.members().values().stream().anyMatch(StoreMembership::playsStore);
    term = !hasStore && settings.members().firstKey().equals(settings.name()) ? 1 : 0;
  }

  private static boolean playsStore(Member node) {
    return node.roles().contains(StoreNode.ROLE);
  }

  void on(RaftNotice notice) {
    if (!notice.group().equals(ClusterView.STORE)) {
      return;
    }
    if (notice instanceof RaftNotice.RoleTaken taken) {
      term = taken.role() == RoleName.LEADER ? taken.term() : 0;
    } else if (notice instanceof RaftNotice.Stopped) {
      term = 0;
    } else if (notice instanceof RaftNotice.MembersChanged changed) {
      former.addAll(configuration.members().values());
      configuration = Configuration.of(addresses.resolve(changed.configuration().members()));
      former.removeAll(configuration.members().values());
    }
  }

  /** In which this node leads; 0 if it does not. */
  long term() {
    return term;
  }

  /** Addresses that were in the group, as this ActorSystem has seen, and are no more. */
  Set<String> removed() {
    return Collections.unmodifiableSet(former);
  }

  /** The names of the nodes that its file or its log lists. */
  Set<String> names() {
    Set<String> names = new HashSet<>(configuration.members().keySet());
    names.addAll(settings.members().keySet());
    return names;
  }

  /** The addresses of all other nodes that this one has heard of. */
  SortedSet<String> others() {
    SortedSet<String> others = new TreeSet<>(configuration.members().values());
    settings.members().values().forEach(node -> others.add(node.address()));
    others.remove(settings.self().address());
    return others;
  }

  /**
   * Those of them that may be in a cluster: a node that the group's log does not name has been
   * removed, or waits to be added.
   */
  SortedSet<String> candidates() {
    SortedSet<String> candidates = others();
    if (!configuration.isEmpty()) {
      for (Member node : settings.members().values()) {
        if (playsStore(node) && !configuration.members().containsValue(node.address())) {
          candidates.remove(node.address());
        }
      }
    }
    return candidates;
  }
}
