package dev.troupe.app.node.membership;

import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.Directory;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.shards.StoreNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.cluster.Cluster;

/**
 * The nodes that are meant to play a role, dead or alive. It follows {@code troupe members}, unlike
 * the settings, and keeps a dead node, unlike the {@link Directory}. A node that retires is not
 * among them.
 */
public final class Roster implements AutoCloseable {
  private static final Duration FIRST_LIMIT = Duration.ofMillis(500);

  private volatile Optional<Set<String>> names = Optional.empty();
  private Cancellable looking;

  private Roster() {}

  /** Follows the role's nodes until it is closed. */
  public static Roster start(NodeContext node, String role) {
    Roster roster = new Roster();
    Raft raft = Raft.get(node.system());
    raft.status(FIRST_LIMIT).thenAccept(groups -> roster.look(groups, node, role));
    roster.looking = raft.followStatus(groups -> roster.look(groups, node, role));
    return roster;
  }

  private void look(List<RaftStatus> groups, NodeContext node, String role) {
    names =
        of(node.settings(), groups, node.cluster().nodes(), role)
            .map(all -> withNonVoters(all, node, role))
            .map(all -> without(all, RetiringNodes.of(node.system()).names()))
            .or(() -> names);
  }

  private static Set<String> withNonVoters(Set<String> voters, NodeContext node, String role) {
    Set<String> all = new TreeSet<>(voters);
    NonVoterList.of(node.system()).current(Cluster.get(node.system()).state()).values().stream()
        .filter(entry -> entry.roles().contains(role))
        .forEach(entry -> all.add(entry.name()));
    return all;
  }

  private static Set<String> without(Set<String> all, Set<String> retiring) {
    Set<String> staying = new TreeSet<>(all);
    staying.removeAll(retiring);
    return staying;
  }

  /** Empty if the member that knows the voters has not answered. */
  static Optional<Set<String>> of(
      NodeSettings node, List<RaftStatus> groups, Map<String, Directory.Node> seen, String role) {
    Set<String> all = new TreeSet<>(node.members().keySet());
    seen.values().stream()
        .filter(it -> !it.roles().contains(Directory.NO_VOTE))
        .forEach(it -> all.add(it.name()));
    Optional<Configuration> group =
        RoleGroup.find(groups, ClusterView.STORE)
            .or(() -> RoleGroup.find(groups, RoleVoters.MASTERS.group()))
            .map(RaftStatus::configuration);
    if (group.isPresent()) {
      if (group.get().isEmpty()) {
        return Optional.empty();
      }
      all.removeIf(name -> RoleVoters.plays(node, seen, name, StoreNode.ROLE));
      all.addAll(group.get().voters().keySet());
    }
    all.removeIf(name -> !RoleVoters.plays(node, seen, name, role));
    return Optional.of(all);
  }

  /** Empty for the first moment. */
  public Optional<Set<String>> names() {
    return names;
  }

  @Override
  public void close() {
    looking.cancel();
  }
}
