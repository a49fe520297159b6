package dev.troupe.company;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.disk.LockFile;
import dev.troupe.app.local.AddedRoles;
import dev.troupe.app.local.LocalCluster;
import dev.troupe.app.local.NodeConfigWriter;
import dev.troupe.app.local.NodeLauncher;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.node.NodeRuntime;
import dev.troupe.app.node.http.StatusJson;
import dev.troupe.app.node.services.PlayedServices;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Runs the voters of a {@link TestCluster} in this JVM, which costs a fraction of their processes.
 * All commands but {@code up} and {@code down} work as usual. Such a node cannot be killed, has no
 * log file, and gives this JVM's pid as its own. A test that uses it has the tag "cluster".
 */
public final class InJvmNodes implements AutoCloseable {

  /** Where a node's files say nothing. Filling 64 MiB with random bytes is much of a start. */
  private static final Config FOR_TESTS =
      ConfigFactory.parseString(
          "troupe.journal.reserve-bytes = 4 MiB, troupe.redis.request-timeout = 5s");

  private record Running(
      NodeRuntime runtime, CompletableFuture<Void> serves, CompletableFuture<Void> life) {}

  private final TestCluster cluster;
  private final TaskJvms tasks = new TaskJvms();
  private final Set<Integer> inProcesses = new HashSet<>();
  private final Map<Integer, Running> running = new HashMap<>();

  /** Starts nothing yet. Close it before the cluster. */
  public InJvmNodes(TestCluster cluster) {
    this.cluster = cluster;
    String[] hostKey = QuickStart.SMALL_HOST_KEY.substring("-D".length()).split("=", 2);
    System.setProperty(hostKey[0], hostKey[1]);
  }

  /** From now on these nodes, and no others, get processes, for {@link TestCluster#kill}. */
  public InJvmNodes except(int... numbers) {
    inProcesses.clear();
    IntStream.of(numbers).forEach(inProcesses::add);
    return this;
  }

  /** Starts the nodes that do not run, with roles as of {@code up --with}, and waits as it does. */
  public InJvmNodes up(String... addedRoles) {
    ClusterFile file = remember(List.of(addedRoles));
    // A task may begin before its node's start has ended.
    Map<Place, Process> processes = QuickStart.asLauncher(() -> startMissing(file));
    new LocalCluster(file, new NodeLauncher(Optional.empty())).awaitReady(processes, Cli.LIMIT);
    return this;
  }

  private ClusterFile remember(List<String> addedRoles) {
    try {
      Disk.createFolders(cluster.data());
      if (!addedRoles.isEmpty()) {
        AddedRoles.add(cluster.data(), addedRoles);
      }
      ClusterFile first =
          new ClusterFile(cluster.data(), cluster.size(), cluster.basePort(), Optional.empty());
      ClusterFile file = ClusterFile.read(cluster.data()).orElse(first);
      file.write();
      NodeConfigWriter.writeCommonIfMissing(file);
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Map<Place, Process> startMissing(ClusterFile file) {
    Map<Place, Process> processes = new HashMap<>();
    for (int i = 1; i <= cluster.size(); i++) {
      Place place = cluster.place(i);
      if (!running.containsKey(i) && !Disk.isLocked(place.lockFile())) {
        Await.until("the ports of n" + i + " are free", () -> hasFreePorts(place));
        NodeConfigWriter.write(file, place);
        if (inProcesses.contains(i)) {
          processes.put(place, cluster.startNode(i).process());
        } else {
          running.put(i, start(place));
        }
      }
    }
    for (Running node : running.values()) {
      Await.await(CompletableFuture.anyOf(node.life(), node.serves()));
    }
    return processes;
  }

  /** The system takes a killed node's sockets away after its lock. */
  private static boolean hasFreePorts(Place place) {
    return Ports.firstTaken(Place.LOOPBACK, place).isEmpty();
  }

  private Running start(Place place) {
    Config config = settingsOf(place);
    CompletableFuture<Void> serves = new CompletableFuture<>();
    NodeRuntime runtime =
        new NodeRuntime(
            config, NodeSettings.of(config), this::startServices, chosen -> serves.complete(null));
    Callable<Void> life =
        () -> {
          LockFile lock = LockFile.take(place.lockFile()).orElseThrow();
          try (lock) {
            runtime.run();
            return null;
          }
        };
    return new Running(runtime, serves, onOwnThread(life));
  }

  private static Config settingsOf(Place place) {
    Config config = NodeConfig.load(place.configFile());
    for (var cheaper : FOR_TESTS.entrySet()) {
      if (config.getValue(cheaper.getKey()).origin().resource() != null) {
        config = config.withValue(cheaper.getKey(), cheaper.getValue());
      }
    }
    return config.withValue(
        StatusJson.FILE, ConfigValueFactory.fromAnyRef(place.configFile().toString()));
  }

  private PlayedServices startServices(ActorSystem<?> system, NodeSettings settings)
      throws Exception {
    PlayedServices services = AllServices.start(system, settings);
    if (settings.roles().contains(MapReduceNode.ROLE)) {
      tasks.giveTo(MapReduceNode.get(system));
    }
    return services;
  }

  private static CompletableFuture<Void> onOwnThread(Callable<Void> work) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    Runnable run =
        () -> {
          try {
            result.complete(work.call());
          } catch (Exception | Error e) {
            result.completeExceptionally(e);
          }
        };
    new Thread(run, "node-in-this-jvm").start();
    return result;
  }

  /** Ends these nodes of this JVM in good order, all at once. {@link #up} starts them again. */
  public void stop(int... numbers) {
    CompletableFuture<?>[] ends =
        IntStream.of(numbers)
            .mapToObj(running::remove)
            .map(InJvmNodes::end)
            .toArray(CompletableFuture<?>[]::new);
    Await.await(CompletableFuture.allOf(ends));
  }

  private static CompletableFuture<Void> end(Running node) {
    return onOwnThread(
        () -> {
          node.runtime().stop();
          return node.life().get();
        });
  }

  /** Ends all nodes of this JVM in good order. */
  @Override
  public void close() {
    stop(running.keySet().stream().mapToInt(i -> i).toArray());
  }
}
