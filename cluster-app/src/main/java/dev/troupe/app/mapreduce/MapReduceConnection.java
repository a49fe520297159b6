package dev.troupe.app.mapreduce;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.ops.KnownCluster;
import dev.troupe.app.ops.NodePort;
import dev.troupe.app.ops.NodeView;
import dev.troupe.app.ops.StatusClient;
import dev.troupe.mapreduce.MapReduceActors;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.RequestRepeater;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;

/** MapReduce of a cluster on this machine, and the file system below it, for one command. */
public final class MapReduceConnection implements AutoCloseable {

  private final GfsConnection files;
  private final MapReduceClient jobs;

  private MapReduceConnection(GfsConnection files, List<Address> registry) {
    this.files = files;
    ActorSystem<?> system = files.system();
    this.jobs =
        new MapReduceClient(
            system.systemActorOf(
                RequestRepeater.askingAll(
                    MapReduceSettings.of(system.settings().config()).client(),
                    NodeClock.system(),
                    files.network(),
                    () -> registry,
                    "mapreduce-client"),
                "mapreduce-client",
                Props.empty()));
  }

  /**
   * Connects to a cluster.
   *
   * @throws CommandFailure if no node answers, or none plays in MapReduce
   */
  public static MapReduceConnection open(KnownCluster cluster) {
    GfsConnection files = GfsConnection.open(cluster);
    try {
      return new MapReduceConnection(files, registry(new StatusClient().ask(cluster)));
    } catch (RuntimeException e) {
      files.close();
      throw e;
    }
  }

  /**
   * Each node that may have the registry, also one that is down now. Only the active one answers.
   */
  private static List<Address> registry(List<NodeView> nodes) {
    if (nodes.stream().noneMatch(node -> node.services().has(MapReduceService.NAME))) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "no node that answers has the role " + MapReduceService.NAME + " (troupe.node.roles)");
    }
    return nodes.stream()
        .filter(node -> node.ports().containsKey(NodePort.DATA))
        .map(
            node ->
                new Address(
                    node.place().name(),
                    node.place().host(),
                    node.ports().get(NodePort.DATA),
                    MapReduceActors.REGISTRY))
        .toList();
  }

  /** The file system. */
  public GfsConnection files() {
    return files;
  }

  /** The jobs. */
  public MapReduceClient jobs() {
    return jobs;
  }

  @Override
  public void close() {
    files.close();
  }
}
