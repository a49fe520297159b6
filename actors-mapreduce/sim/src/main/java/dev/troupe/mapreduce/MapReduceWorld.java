package dev.troupe.mapreduce;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.mapreduce.client.RequestRepeater;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.registry.JobRegistry;
import dev.troupe.mapreduce.scratch.SpaceWatch;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.EngineSettings;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.InProcessRunner;
import dev.troupe.mapreduce.task.child.Folders;
import dev.troupe.mapreduce.worker.Worker;
import dev.troupe.mapreduce.worker.WorkerSetup;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.sim.HoldingNetwork;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.net.users.Users;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimClock;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Simulated nodes with a worker each, of which the first has the registry of jobs, and nodes of
 * people who own jobs. Their file system is shared, and in memory; what a worker has on its disk is
 * in real files, as the engine wants it.
 */
final class MapReduceWorld implements AutoCloseable {

  static final String DISK_DISPATCHER = "simulated-worker-disk";
  static final int CHUNK = 900;

  private static final String REGISTRY_NODE = "n1";

  private static final String DISK =
      """
      simulated-worker-disk {
        type = Dispatcher
        executor = thread-pool-executor
        simulated-delay-min = 50 us
        simulated-delay-max = 400 us
      }
      troupe.mapreduce.shuffle.local-reads = off
      """;

  /** Times are short and pieces small, so that a run of some seconds has much of everything. */
  static final String SHORT_TIMES =
      """
      troupe.mapreduce {
        slots = 2
        heartbeat-interval = 150 ms
        worker-timeout = 900 ms
        return-timeout = 1500 ms
        check-interval = 100 ms
        stall-timeout = 1500 ms
        slow-least = 400 ms
        jobs-at-once = 3
        shuffle { piece = 1 KiB, window = 2, repeat-after = 200 ms, give-up-after = 700 ms }
        client { repeat-after = 200 ms, timeout = 5 s }
      }
      """;

  /** The same for workers that share a file system, and so link to each other's map output. */
  static final String ONE_MACHINE = SHORT_TIMES + "troupe.mapreduce.shuffle.local-reads = on\n";

  private record Work(Consumer<MapReduceClient> work) {}

  final Sim sim;
  final FileStore store;
  final FileTrouble trouble = new FileTrouble();
  final MessageWatch watch;

  /** Tasks that the job's code has run to the end, in this order. */
  final List<AttemptId> ran = new ArrayList<>();

  /** Tells each node's worker about the space on its disk. */
  final Map<String, Consumer<SpaceWatch.News>> spaceListeners = new TreeMap<>();

  /** Set before the run begins: all workers say that they have no JVM. */
  boolean cold;

  static final int CLUSTER_VERSION = 7;

  /** The workers report it. */
  int clusterVersion = CLUSTER_VERSION;

  final Users users = new Users();

  /** The nodes whose workers can make no sandbox, with the reasons. */
  final Map<String, String> noSandbox = new TreeMap<>();

  private final List<String> workers;
  private final Path disks;

  private final Map<String, String> ownSettings = new TreeMap<>();
  private BiFunction<String, RandomGenerator, Duration> durations =
      (node, random) -> Duration.ofMillis(random.nextLong(1, 400));
  private ChainRuns chains;
  private Function<AttemptId, Duration> delays = attempt -> Duration.ZERO;

  /**
   * @param disks where the workers' disks are; emptied with this
   * @param settings of all nodes, such as {@link #SHORT_TIMES}
   */
  MapReduceWorld(
      long seed, int workers, List<String> owners, Path disks, String replay, String settings) {
    this.disks = disks;
    this.workers = IntStream.rangeClosed(1, workers).mapToObj(i -> "n" + i).toList();
    this.sim =
        Sim.seeded(
            seed, SimSettings.defaults().withNodeConfig(DISK + settings).withReplayHint(replay));
    this.store =
        new FileStore(this.workers, CHUNK, () -> SimClock.WALL_START_MILLIS + sim.now().toMillis());
    this.watch = new MessageWatch(sim);
    this.workers.forEach(node -> sim.node(node, this::worker));
    owners.forEach(owner -> sim.node(owner, this::owner));
  }

  /**
   * @param drawn how long a task takes
   */
  MapReduceWorld withDurations(Function<RandomGenerator, Duration> drawn) {
    return withDurationsByNode((node, random) -> drawn.apply(random));
  }

  MapReduceWorld withDurationsByNode(BiFunction<String, RandomGenerator, Duration> drawn) {
    durations = drawn;
    return this;
  }

  /** Lets attempts take so much longer. */
  void delay(Function<AttemptId, Duration> by) {
    delays = by;
  }

  /** Kills a worker, and starts it with these settings over those of all nodes. */
  void restartWith(String node, String settings) {
    sim.node(node).crash();
    ownSettings.put(node, settings);
    sim.node(node).restart();
  }

  List<String> workers() {
    return workers;
  }

  /** Where a worker has its files. */
  Path disk(String worker) {
    return disks.resolve(worker);
  }

  /** A new folder beside the workers' disks. */
  Path scratch(String name) {
    return disks.resolve("sequential-" + name);
  }

  private Behavior<?> worker(SimNodeContext world) {
    return Behaviors.<Object>setup(
        context -> {
          ActorSystem<?> system = context.getSystem();
          Executor node = system.dispatchers().lookup(DispatcherSelector.defaultDispatcher());
          Executor io = system.dispatchers().lookup(DispatcherSelector.fromConfig(DISK_DISPATCHER));
          Config own = ConfigFactory.parseString(ownSettings.getOrDefault(world.nodeName(), ""));
          MapReduceSettings settings =
              MapReduceSettings.of(own.withFallback(system.settings().config()));
          SimulatedNetwork clock = new SimulatedNetwork(world);
          Network network = watch.over(clock);
          WorkerDisk disk = new WorkerDisk(world.files());
          JobFiles files =
              new SimulatedJobFiles(sim, store, trouble, world.random(), node, io, disk, users);
          SlowRunner runner =
              new SlowRunner(
                  new InProcessRunner(io, new EngineSettings(8 << 10, 3, false)),
                  attempt ->
                      durations.apply(world.nodeName(), world.random()).plus(delays.apply(attempt)),
                  (delay, action) ->
                      system.scheduler().scheduleOnce(delay, action, system.executionContext()),
                  () -> broken(disk),
                  ran::add,
                  running -> {
                    if (running > settings.slots()) {
                      sim.found(Rule.SLOTS, world.nodeName() + " runs " + running);
                    }
                  },
                  cold,
                  () -> noSandbox.getOrDefault(world.nodeName(), ""));
          // Watched: what fails ends its node, and the run.
          context.watch(
              context.spawn(
                  Worker.create(
                      new WorkerSetup(
                          "rack" + (workers.indexOf(world.nodeName()) + 2) / 2,
                          settings.slots(),
                          settings,
                          clock,
                          world.random(),
                          HoldingNetwork.bySeed(sim.seed(), network, system),
                          MapReduceWorld::registry,
                          files,
                          runner,
                          io,
                          disk(world.nodeName()),
                          () -> clusterVersion,
                          status -> {}),
                      listener -> {
                        spaceListeners.put(world.nodeName(), listener);
                        return jobs -> {};
                      }),
                  "worker"));
          if (world.nodeName().equals(REGISTRY_NODE)) {
            context.watch(
                context.spawn(
                    JobRegistry.create(settings, clock, network, files, status -> {}), "registry"));
          }
          Runnable hostDrivers =
              () -> {
                var parts = new ModelDriver.Node(client(context, clock), files, chains);
                context.watch(context.spawn(ModelDriver.host(network, parts), "drivers"));
              };
          if (chains != null) {
            hostDrivers.run();
          }
          return Behaviors.receive(Object.class)
              .onMessage(
                  ChainRuns.class,
                  begun -> {
                    if (context.getChild("drivers").isEmpty()) {
                      hostDrivers.run();
                    }
                    return Behaviors.same();
                  })
              .build();
        });
  }

  /** From now on each worker's node runs drivers. */
  void hostDrivers(ChainRuns judge) {
    chains = judge;
    workers.stream().map(sim::node).filter(SimNode::isUp).forEach(node -> node.tell(judge));
  }

  private static MapReduceClient client(ActorContext<?> context, SimulatedNetwork network) {
    return new MapReduceClient(
        context.spawn(
            RequestRepeater.create(
                MapReduceSettings.of(context.getSystem().settings().config()).client(),
                network,
                network,
                MapReduceWorld::registry,
                "jobs"),
            "client"));
  }

  private static Optional<Fault> broken(WorkerDisk disk) {
    try {
      disk.use();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(Fault.of(Fault.Kind.DISK, e.getMessage()));
    }
  }

  private static Address registry() {
    return SimulatedNetwork.address(REGISTRY_NODE, MapReduceActors.REGISTRY);
  }

  private Behavior<?> owner(SimNodeContext world) {
    return Behaviors.<Object>setup(
        context -> {
          MapReduceClient client = client(context, new SimulatedNetwork(world));
          return Behaviors.receive(Object.class)
              .onMessage(
                  Work.class,
                  work -> {
                    work.work().accept(client);
                    return Behaviors.same();
                  })
              .build();
        });
  }

  /**
   * Asks as the client of a node does. There is no answer if the node is down, or crashes before.
   *
   * @param answer gets one of the two
   */
  static <T> void ask(
      SimNode owner,
      Function<MapReduceClient, CompletionStage<T>> question,
      BiConsumer<? super T, ? super Throwable> answer) {
    owner.tell(new Work(client -> question.apply(client).whenComplete(answer)));
  }

  /** Whether the workers have nothing of any job on their disks. */
  boolean disksAreEmpty() {
    return workers.stream().allMatch(worker -> inside(disk(worker)).isEmpty());
  }

  /** What is in a folder, by name; nothing if it is not there. */
  static List<Path> inside(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void delete(Path folder) {
    Uncheck.run(() -> Folders.delete(folder));
  }

  @Override
  public void close() {
    sim.close();
    delete(disks);
  }
}
