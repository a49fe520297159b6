package dev.troupe.app.mapreduce;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.ops.Json;
import dev.troupe.app.ops.NodePort;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsActors;
import dev.troupe.mapreduce.GfsJobFiles;
import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.MapReduceActors;
import dev.troupe.mapreduce.MapReduceSettings;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** One node's part of MapReduce, on one ActorSystem. */
final class MapReducePart implements NodeService.Running {

  private static final String RACK = "troupe.gfs.chunkserver.rack";

  private final RegistryHost registry;
  private final Gfs gfs;
  private final ProcessTaskRunner runner;
  private final AtomicReference<WorkerStatus> worker = new AtomicReference<>(WorkerStatus.STARTING);

  private MapReducePart(NodeContext node, Gfs gfs, ProcessTaskRunner runner) {
    this.registry = new RegistryHost(node);
    this.gfs = gfs;
    this.runner = runner;
  }

  static MapReducePart start(NodeContext node, Path folder, MapReduceSettings settings, int slots)
      throws IOException {
    Config config = node.system().settings().config();
    ProcessTaskRunner runner =
        new ProcessTaskRunner(folder.resolve("children"), ChildSettings.of(config));
    Gfs gfs = Gfs.connect(node.system(), node.network(), List.of(chunkServer(node)));
    MapReducePart part = new MapReducePart(node, gfs, runner);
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
                        part.registry::address,
                        files,
                        runner,
                        node.system().dispatchers().lookup(DispatcherSelector.blocking()),
                        folder.resolve("jobs"),
                        part.worker::set))),
            MapReduceActors.WORKER,
            Props.empty());
    return part;
  }

  /** One failure, of a full disk for instance, must not end it until the node is started anew. */
  static <T> Behavior<T> again(Behavior<T> behavior) {
    return Behaviors.supervise(behavior)
        .onFailure(
            SupervisorStrategy.restartWithBackoff(
                Duration.ofMillis(200), Duration.ofSeconds(10), 0.2));
  }

  /** This node's own: it knows where the master is. */
  static Address chunkServer(NodeContext node) {
    return new Address(
        node.settings().name(),
        node.settings().self().host(),
        node.settings().ports().get(NodePort.DATA),
        GfsActors.CHUNK_SERVER);
  }

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    WorkerStatus now = worker.get();
    ServiceStatus status =
        now.slots() > 0 ? ServiceStatus.ready() : ServiceStatus.unready("the worker is starting");
    ObjectNode details = Json.MAPPER.valueToTree(now);
    details.put("registry", registry.node().orElse(""));
    if (registry.isHere()) {
      details.set("coordinates", Json.MAPPER.valueToTree(registry.status.get()));
    }
    status.details().setAll(details);
    return CompletableFuture.completedFuture(status);
  }

  @Override
  public List<String> actors() {
    return Stream.concat(Stream.of(MapReduceActors.WORKER), registry.actors.stream()).toList();
  }

  @Override
  public void bindTo(MeterRegistry meters) {
    MapReduceMeters.bind(meters, worker, registry.status);
  }

  @Override
  public void close() {
    runner.close();
    gfs.close();
  }
}
