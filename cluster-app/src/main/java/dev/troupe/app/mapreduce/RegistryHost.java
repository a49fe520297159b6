package dev.troupe.app.mapreduce;

import dev.troupe.app.node.ClusterDirectory;
import dev.troupe.app.node.Masters;
import dev.troupe.app.node.NodeContext;
import dev.troupe.gfs.Gfs;
import dev.troupe.mapreduce.GfsJobFiles;
import dev.troupe.mapreduce.JobRegistry;
import dev.troupe.mapreduce.MapReduceActors;
import dev.troupe.mapreduce.MapReduceMessage;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.RegistryStatus;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.Behavior;

/** Lets a node run the registry of jobs, with their coordinators, when its turn comes. */
final class RegistryHost {
  private static final RegistryStatus NONE = new RegistryStatus(0, 0);

  final AtomicReference<RegistryStatus> status = new AtomicReference<>(NONE);
  final List<String> actors;
  private final NodeContext node;

  RegistryHost(NodeContext node) {
    this.node = node;
    this.actors = node.masters().host(MapReduceService.NAME, MapReduceActors.REGISTRY, this::begin);
    node.cluster().subscribe(this::onNodes);
  }

  /**
   * With a client of GFS of its own, so that its renames and deletes bear its token and end with
   * it.
   */
  private Behavior<?> begin(Masters.Run run) {
    Gfs gfs = Gfs.connect(node.system(), run.network(), List.of(MapReducePart.chunkServer(node)));
    run.atEnd(gfs::close);
    run.atEnd(() -> status.set(NONE));
    return MapReducePart.again(
        JobRegistry.create(
            MapReduceSettings.of(node.system().settings().config()),
            NodeClock.system(),
            run.network(),
            new GfsJobFiles(gfs, node.system()),
            status::set));
  }

  Optional<String> node() {
    return node.masters().node(MapReduceService.NAME);
  }

  boolean isHere() {
    return node().equals(Optional.of(node.settings().name()));
  }

  /** Null while its node is not known. */
  Address address() {
    return node()
        .map(node.cluster().nodes()::get)
        .map(there -> there.address(MapReduceActors.REGISTRY))
        .orElse(null);
  }

  /** Coordinators hear who seems to have failed before they miss its reports. */
  private void onNodes(SortedMap<String, ClusterDirectory.Node> nodes) {
    Address self = address();
    if (self != null && isHere()) {
      nodes
          .values()
          .forEach(
              other ->
                  node.network()
                      .send(
                          self,
                          new MapReduceMessage.NodeReachable(other.name(), other.reachable())));
    }
  }
}
