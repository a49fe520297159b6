package dev.troupe.frangipani.cluster;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.net.Address;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The cluster's reachability and membership events as hints. */
final class ClusterHints implements Hints {
  private final ClusterNode node;

  /** A client outside the cluster is no member either, but it never was one. */
  private final Set<String> onceMembers = ConcurrentHashMap.newKeySet();

  ClusterHints(ClusterNode node) {
    this.node = node;
    node.directory().subscribe(nodes -> onceMembers.addAll(nodes.keySet()));
  }

  @Override
  public boolean suspects(String name) {
    Directory.Node member = node.directory().nodes().get(name);
    return member == null ? onceMembers.contains(name) : !member.reachable();
  }

  @Override
  public Optional<Address> masters() {
    return node.masters()
        .node(FrangipaniMasters.ROLE)
        .map(name -> node.directory().nodes().get(name))
        .map(there -> there.address(PetalMessage.MANAGER));
  }
}
