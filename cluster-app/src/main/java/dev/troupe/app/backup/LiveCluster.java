package dev.troupe.app.backup;

import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.local.VoterFolder;
import dev.troupe.app.place.RestoreMark;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import dev.troupe.app.users.UsersClient;
import dev.troupe.shards.StoreNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The running cluster, as its nodes describe it. It is known by its voters' folders: disks are
 * replaced one at a time, so it shares one of them with the cluster of its last backup.
 *
 * @param roles of the nodes that answer
 * @param silent the names of the other nodes
 */
public record LiveCluster(
    KnownCluster known,
    Set<VoterFolder> voters,
    Set<String> roles,
    List<String> silent,
    RestoreMark restore) {

  /** Ends the command if no node answers. */
  public static LiveCluster ask(KnownCluster known) {
    Set<VoterFolder> voters = new HashSet<>();
    Set<String> roles = new TreeSet<>();

    List<NodeView> nodes = new StatusClient().ask(known);
    for (NodeView node : nodes) {
      node.status().flatMap(VoterFolder::in).ifPresent(voters::add);
      node.services().fieldNames().forEachRemaining(roles::add);
      node.status()
          .filter(it -> it.path(UsersClient.NAME).asBoolean())
          .ifPresent(it -> roles.add(UsersClient.NAME));
    }
    roles.remove("masters"); // their journal has the metadata of the other services
    roles.removeIf(name -> name.matches("(.+-)?tls")); // certificates
    ServiceSpecs.all()
        .filter(it -> !it.gatewayTo().isEmpty())
        .map(ServiceSpec::role)
        .forEach(roles::remove);
    ClusterView view = new ClusterView(nodes);
    if (view.silent().size() == nodes.size()) {
      throw known.nobodyAnswers();
    }

    return new LiveCluster(known, voters, roles, view.silent(), view.restore());
  }

  /** One of which the command knows only the address of a Redis port. */
  public static LiveCluster ofRemoteStore() {
    KnownCluster nowhere = new KnownCluster(Path.of(""), List.of(), Optional.empty());
    return new LiveCluster(
        nowhere, Set.of(), new TreeSet<>(Set.of(StoreNode.ROLE)), List.of(), RestoreMark.NONE);
  }

  List<String> ids() {
    return voters.stream().map(VoterFolder::id).sorted().toList();
  }

  boolean hasOneOf(List<String> ids) {
    return !Collections.disjoint(ids(), ids);
  }

  /** Whether all voters' folders are younger, so that a backup of that time is another's. */
  boolean beganAfter(Instant time) {
    return !voters.isEmpty() && voters.stream().allMatch(it -> it.made().isAfter(time));
  }

  boolean offers(Service service) {
    return roles.contains(service.toString());
  }
}
