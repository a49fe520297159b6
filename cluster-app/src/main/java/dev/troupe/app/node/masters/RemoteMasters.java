package dev.troupe.app.node.masters;

import com.typesafe.config.Config;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.spec.Pinning;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.Masters;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The masters as a node without a vote knows them. Its file does not say whether they are pinned:
 * the node of a pinned one tells that by a cluster role, and replicated ones tell where they are.
 */
public final class RemoteMasters implements Masters {
  private static final String PINNED = "pinned-master-";

  private final Directory directory;
  private final Masters replicated;

  public RemoteMasters(ClusterNode node) {
    directory = node.directory();
    replicated = Masters.replicated(node, Optional.empty());
  }

  /** The cluster roles for the masters that are pinned to this node. */
  public static List<String> clusterRoles(Config config, NodeSettings node) {
    if (!Pinning.isOn(config, node.data())) {
      return List.of();
    }
    return Pinning.SETTINGS.entrySet().stream()
        .filter(role -> node.roles().contains(role.getKey()))
        .filter(role -> isHome(node, role.getKey(), config, role.getValue()))
        .map(role -> PINNED + role.getKey())
        .toList();
  }

  private static boolean isHome(NodeSettings node, String role, Config config, String key) {
    String named = config.getString(key);
    return node.votes()
        && (named.equals("auto") ? node.home(role, config, key) : named).equals(node.name());
  }

  @Override
  public List<String> host(String role, String actor, Function<Run, Behavior<?>> behavior) {
    return List.of();
  }

  @Override
  public Optional<String> node(String role) {
    return replicated
        .node(role)
        .or(() -> directory.playing(PINNED + role).stream().map(Directory.Node::name).findFirst());
  }

  @Override
  public void onChange(Runnable listener) {
    replicated.onChange(listener);
    directory.subscribe(nodes -> listener.run());
  }
}
