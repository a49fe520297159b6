package dev.troupe.mapreduce.cluster;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.client.RequestRepeater;
import dev.troupe.mapreduce.cluster.WorkerSettings.ClassPathJobs;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.registry.JobRegistry;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.annotation.InternalApi;

/**
 * A registry and a worker that no other process can reach, on a cluster of one node that has GFS
 * but not MapReduce. They run built-in jobs for the class archive, whose node has no TLS.
 */
@InternalApi
public final class PrivateJobs implements AutoCloseable {

  private static final String CLIENT = "mapreduce-private-client";

  private final JobFiles files;
  private final WorkerHost worker;
  private final MapReduceClient client;

  /** The actors end with the system. */
  public PrivateJobs(ActorSystem<?> system) {
    ClusterNode node = ClusterNode.get(system);
    GfsNode gfs = GfsNode.get(system);
    MapReduceSettings settings = MapReduceSettings.of(system.settings().config());
    Network network = new InThisProcess(node, new ConcurrentHashMap<>());
    Address registry = node.address(MapReduceActors.REGISTRY);
    NodeClock clock = NodeClock.system();
    files = new GfsJobFiles(gfs.client(), system);
    system.systemActorOf(
        JobRegistry.create(settings, clock, network, files, status -> {}),
        MapReduceActors.REGISTRY,
        Props.empty());
    WorkerSettings builtIn = new WorkerSettings(1, ClassPathJobs.BUILT_IN, false);
    worker = new WorkerHost(node, gfs, network, settings, builtIn, () -> registry, this::client);
    var repeater =
        RequestRepeater.create(settings.client(), clock, network, () -> registry, CLIENT);
    client = new MapReduceClient(system.systemActorOf(repeater, CLIENT, Props.empty()));
  }

  public JobFiles files() {
    return files;
  }

  public MapReduceClient client() {
    return client;
  }

  /** Ends the worker's JVMs. */
  @Override
  public void close() {
    worker.stop();
  }

  private record InThisProcess(ClusterNode node, Map<String, Consumer<KryoMessage>> actors)
      implements Network {

    @Override
    public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
      actors.put(actor, message -> receiver.tell(type.cast(message)));
      return node.address(actor);
    }

    @Override
    public void unregister(String actor) {
      actors.remove(actor);
    }

    @Override
    public void send(Address to, KryoMessage message) {
      actors.getOrDefault(to.actor(), dropped -> {}).accept(message);
    }
  }
}
