package dev.troupe.app.mapreduce;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import dev.troupe.app.node.ClusterDirectory;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.ops.Json;
import dev.troupe.app.ops.NodePort;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsActors;
import dev.troupe.mapreduce.GfsJobFiles;
import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.JobRegistry;
import dev.troupe.mapreduce.MapReduceActors;
import dev.troupe.mapreduce.MapReduceMessage;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.RegistryStatus;
import dev.troupe.mapreduce.Worker;
import dev.troupe.mapreduce.WorkerSetup;
import dev.troupe.mapreduce.WorkerStatus;
import dev.troupe.mapreduce.task.child.ChildSettings;
import dev.troupe.mapreduce.task.child.ProcessTaskRunner;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** One node's part of MapReduce, on one ActorSystem. */
final class MapReducePart implements NodeService.Running {

  private static final String RACK = "troupe.gfs.chunkserver.rack";

  private final NodeContext node;
  private final String registryNode;
  private final Gfs gfs;
  private final ProcessTaskRunner runner;
  private final AtomicReference<WorkerStatus> worker = new AtomicReference<>(WorkerStatus.STARTING);
  private final AtomicReference<RegistryStatus> registry =
      new AtomicReference<>(new RegistryStatus(0, 0));

  private MapReducePart(NodeContext node, String registryNode, Gfs gfs, ProcessTaskRunner runner) {
    this.node = node;
    this.registryNode = registryNode;
    this.gfs = gfs;
    this.runner = runner;
  }

  static MapReducePart start(
      NodeContext node, Path folder, MapReduceSettings settings, int slots, String registryNode)
      throws IOException {
    Config config = node.system().settings().config();
    ProcessTaskRunner runner =
        new ProcessTaskRunner(folder.resolve("children"), ChildSettings.of(config));
    Gfs gfs = Gfs.connect(node.system(), node.network(), List.of(chunkServer(node)));
    MapReducePart part = new MapReducePart(node, registryNode, gfs, runner);
    JobFiles files = new GfsJobFiles(gfs, node.system());
    node.system()
        .systemActorOf(
            again(
                Worker.create(
                    new WorkerSetup(
                        config.getString(RACK),
                        slots,
                        settings,
                        NodeClock.system(),
                        new SecureRandom(),
                        node.network(),
                        part::registryAddress,
                        files,
                        runner,
                        node.system().dispatchers().lookup(DispatcherSelector.blocking()),
                        folder.resolve("jobs"),
                        part.worker::set))),
            MapReduceActors.WORKER,
            Props.empty());
    if (part.coordinates()) {
      node.system()
          .systemActorOf(
              again(
                  JobRegistry.create(
                      settings, NodeClock.system(), node.network(), files, part.registry::set)),
              MapReduceActors.REGISTRY,
              Props.empty());
      node.cluster().subscribe(part::onNodes);
    }
    return part;
  }

  /** One failure, of a full disk for instance, must not end it until the node is started anew. */
  private static <T> Behavior<T> again(Behavior<T> behavior) {
    return Behaviors.supervise(behavior)
        .onFailure(
            SupervisorStrategy.restartWithBackoff(
                Duration.ofMillis(200), Duration.ofSeconds(10), 0.2));
  }

  /** This node's own: it knows where the master is. */
  private static Address chunkServer(NodeContext node) {
    return new Address(
        node.settings().name(),
        node.settings().self().host(),
        node.settings().ports().get(NodePort.DATA),
        GfsActors.CHUNK_SERVER);
  }

  private boolean coordinates() {
    return node.settings().name().equals(registryNode);
  }

  /** Null until the cluster knows the node. */
  private Address registryAddress() {
    ClusterDirectory.Node there = node.cluster().nodes().get(registryNode);
    return there == null ? null : there.address(MapReduceActors.REGISTRY);
  }

  /** Coordinators hear who seems to have failed before they miss its reports. */
  private void onNodes(SortedMap<String, ClusterDirectory.Node> nodes) {
    Address self = registryAddress();
    if (self != null) {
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

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    WorkerStatus now = worker.get();
    ServiceStatus status =
        now.slots() > 0 ? ServiceStatus.ready() : ServiceStatus.unready("the worker is starting");
    ObjectNode details = Json.MAPPER.valueToTree(now);
    details.put("registry", registryNode);
    if (coordinates()) {
      details.set("coordinates", Json.MAPPER.valueToTree(registry.get()));
    }
    status.details().setAll(details);
    return CompletableFuture.completedFuture(status);
  }

  @Override
  public List<String> actors() {
    return coordinates()
        ? List.of(MapReduceActors.WORKER, MapReduceActors.REGISTRY)
        : List.of(MapReduceActors.WORKER);
  }

  @Override
  public void bindTo(MeterRegistry meters) {
    MapReduceMeters.bind(meters, worker, registry);
  }

  @Override
  public void close() {
    runner.close();
    gfs.close();
  }
}
