package dev.troupe.app.mapreduce;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.OwnThread;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.client.RequestRepeater;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;

/** MapReduce of a cluster on this machine, and the file system below it, for one command. */
public final class MapReduceConnection implements AutoCloseable {

  private final GfsConnection files;
  private final MapReduceClient jobs;
  private final TaskLogs logs;
  private final Optional<Place> page;

  MapReduceConnection(GfsConnection files, List<NodeView> nodes, List<Place> local) {
    this.files = files;
    List<Address> registry = registry(nodes);
    ActorSystem<?> system = files.system();
    ActorRef<RequestRepeater.Command> requests =
        system.systemActorOf(
            RequestRepeater.askingAll(
                MapReduceSettings.of(system.settings().config()).client(),
                NodeClock.system(),
                files.network(),
                () -> registry,
                "mapreduce-client"),
            "mapreduce-client",
            Props.empty());
    this.jobs = new MapReduceClient(requests);
    this.logs = new TaskLogs(requests, () -> workers(nodes));
    this.page =
        nodes.stream()
            .filter(node -> node.services().has(MapReduceService.NAME))
            .map(NodeView::place)
            .filter(place -> place.remote().isEmpty())
            .filter(place -> local.stream().anyMatch(own -> own.name().equals(place.name())))
            .findFirst();
  }

  /**
   * Connects to a cluster.
   *
   * @throws CommandFailure if no node answers, or none plays in MapReduce
   */
  public static MapReduceConnection open(KnownCluster cluster) {
    CompletableFuture<List<NodeView>> nodes =
        CompletableFuture.supplyAsync(() -> new StatusClient().ask(cluster), OwnThread::execute);
    GfsConnection files = GfsConnection.open(cluster);
    try {
      return new MapReduceConnection(
          files, withMapReduce(GfsConnection.await(nodes)), cluster.places());
    } catch (RuntimeException e) {
      files.close();
      throw e;
    }
  }

  private static List<NodeView> withMapReduce(List<NodeView> nodes) {
    if (nodes.stream().noneMatch(node -> node.services().has(MapReduceService.NAME))) {
      throw CommandFailure.failed(
          "no node that answers has the role "
              + MapReduceService.NAME
              + "; add it to troupe.node.roles, and restart the nodes");
    }
    return nodes;
  }

  /**
   * Each node that may have the registry, also one that is down now. Only the active one answers.
   */
  private static List<Address> registry(List<NodeView> nodes) {
    return addresses(nodes.stream(), MapReduceActors.REGISTRY);
  }

  /** A node that is down may have run tasks too. */
  private static List<Address> workers(List<NodeView> nodes) {
    return addresses(
        nodes.stream()
            .filter(node -> !node.reachable() || node.services().has(MapReduceService.NAME)),
        MapReduceActors.WORKER);
  }

  private static List<Address> addresses(Stream<NodeView> nodes, String actor) {
    return nodes
        .map(
            node -> new Address(node.place().name(), node.place().host(), node.port("data"), actor))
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

  /** What their tasks have printed. */
  public TaskLogs logs() {
    return logs;
  }

  /** A node of this machine whose page shows jobs, if there is one. */
  public Optional<Place> page() {
    return page;
  }

  @Override
  public void close() {
    files.close();
  }
}
