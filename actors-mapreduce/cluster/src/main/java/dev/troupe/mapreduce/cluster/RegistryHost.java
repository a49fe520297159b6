package dev.troupe.mapreduce.cluster;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.Masters;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.RegistryStatus;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceMessage.NodeReachable;
import dev.troupe.mapreduce.registry.JobRegistry;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.apache.pekko.actor.typed.Behavior;

/** Lets a node run the registry of jobs, with their coordinators, when its turn comes. */
final class RegistryHost {
  private static final RegistryStatus NONE = new RegistryStatus(0, 0);

  private final ClusterNode node;
  private final GfsNode gfs;
  private final MapReduceSettings settings;
  private final List<String> actors;
  private volatile RegistryStatus status = NONE;

  RegistryHost(ClusterNode node, GfsNode gfs, MapReduceSettings settings) {
    this.node = node;
    this.gfs = gfs;
    this.settings = settings;
    this.actors = node.masters().host(MapReduceNode.ROLE, MapReduceActors.REGISTRY, this::begin);
    node.directory().subscribe(this::onNodes);
  }

  /**
   * With a client of GFS of its own, so that its renames and deletes bear its token and end with
   * it.
   */
  private Behavior<?> begin(Masters.Run run) {
    Gfs fenced = gfs.connect(run.network());
    run.atEnd(fenced::close);
    run.atEnd(() -> status = NONE);
    return WorkerHost.restarting(
        JobRegistry.create(
            settings,
            NodeClock.system(),
            run.network(),
            new GfsJobFiles(fenced, node.system()),
            now -> status = now));
  }

  RegistryStatus status() {
    return status;
  }

  List<String> actors() {
    return actors;
  }

  Optional<String> node() {
    return node.masters().node(MapReduceNode.ROLE);
  }

  /** Null while its node is not known. */
  Address address() {
    return node()
        .map(name -> node.directory().nodes().get(name))
        .map(there -> there.address(MapReduceActors.REGISTRY))
        .orElse(null);
  }

  /** Coordinators hear who seems to have failed before they miss its reports. */
  private void onNodes(SortedMap<String, Directory.Node> nodes) {
    if (node().equals(Optional.of(node.name()))) {
      Address registry = node.address(MapReduceActors.REGISTRY);
      nodes.values().stream()
          .filter(other -> !other.reachable())
          .forEach(other -> node.network().send(registry, new NodeReachable(other.name(), false)));
    }
  }
}
