package dev.troupe.frangipani;

import com.typesafe.config.ConfigValueFactory;
import dev.troupe.frangipani.lock.LockServer;
import dev.troupe.frangipani.petal.PetalManager;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalServer;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeWorld;
import dev.troupe.net.sim.FilteredNetwork;
import dev.troupe.net.sim.HoldingNetwork;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.net.sim.WatchedNetwork;
import dev.troupe.replicated.RaftSingleton;
import dev.troupe.replicated.sim.SimulatedGroup;
import dev.troupe.testkit.sim.JournalStalls;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.testkit.sim.SimWorld;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The real actors on simulated nodes. n1 to n3 have a Raft group, whose leader runs the lock server
 * and Petal's manager. Each n has a Petal server, each w a workstation.
 */
final class FrangipaniWorld extends SimWorld {
  static final List<String> WORKSTATIONS = List.of("w1", "w2", "w3");
  static final Duration LEASE = Duration.ofMillis(800);
  static final Duration LIMIT = Duration.ofSeconds(60);

  /** Times are short, so that the faults of a few seconds outlast them. */
  static final SimSettings SETTINGS =
      SimSettings.defaults()
          .withMaxMessageBytes(2 << 20)
          .withNodeConfig(
              SimulatedGroup.SETTINGS
                  + JournalStalls.SMALL_STASH
                  + """
      troupe.replicated.part-bytes = 4000
      troupe.frangipani {
        journal-plugin = troupe.replicated.journal
        snapshot-plugin = troupe.replicated.snapshot-store
        petal {
          partitions = 4, heartbeat = 40 ms, down-after = 240 ms, replace-after = 600 ms, kept-free = 8 MiB
          disk-dispatcher { simulated-delay-min = 50 us, simulated-delay-max = 1 ms }
        }
        lock { lease = 800 ms, tick = 40 ms }
        workstation { time-limit = 4 s, close-behind = 30 s }
      }
      """);

  static final Duration SCRUB_PERIOD = Duration.ofSeconds(3);

  static final SimSettings SCRUBBING =
      SETTINGS.withNodeConfig(
          SETTINGS
              .nodeConfig()
              .withValue(
                  "troupe.frangipani.petal.scrub-period",
                  ConfigValueFactory.fromAnyRef(SCRUB_PERIOD)));

  /** Sees a message before it leaves a node. */
  interface Filter {
    boolean passes(String from, KryoMessage message);
  }

  final ProtocolWatch watch;
  final Map<String, SimulatedDisk> disks = new TreeMap<>();
  final SimulatedHints hints = new SimulatedHints(this);
  final SimulatedRescue rescue = new SimulatedRescue(this);
  Filter filter = (from, message) -> true;
  private final SimulatedGroup group = new SimulatedGroup();
  private final Map<String, Supplier<FrangipaniClient>> mounts = new HashMap<>();
  private final Map<String, FrangipaniClient> clients = new HashMap<>();
  private final List<String> servers;
  private long diskNumbers;

  FrangipaniWorld(long seed, SimSettings settings, UnaryOperator<WorkstationSettings> tuning) {
    this(seed, settings, tuning, SimulatedGroup.MEMBERS);
  }

  /** A single server runs the masters on its local journal, which takes far fewer steps. */
  FrangipaniWorld(
      long seed,
      SimSettings settings,
      UnaryOperator<WorkstationSettings> tuning,
      List<String> servers) {
    super(seed, settings);
    this.servers = servers;
    watch = new ProtocolWatch(sim, disks.values());
    servers.forEach(this::addServer);
    for (String name : WORKSTATIONS) {
      addNode(
          name,
          (context, node) -> {
            FrangipaniSettings usual =
                FrangipaniSettings.of(context.getSystem().settings().config());
            FrangipaniSettings own =
                new FrangipaniSettings(
                    usual.petal(), usual.lock(), tuning.apply(usual.workstation()));
            mounts.put(
                name,
                () ->
                    FrangipaniClient.mount(
                        context.getSystem(), own, world(node), hints.at(name), rescue));
            clients.put(name, mount(name));
          });
    }
  }

  void addServer(String name) {
    emptyFolder(name);
    addNode(
        name,
        (context, node) -> {
          FrangipaniSettings settings =
              FrangipaniSettings.of(context.getSystem().settings().config());
          NodeWorld world = world(node);
          Network holding = HoldingNetwork.bySeed(sim.seed(), world.network(), context.getSystem());
          context.watch(
              context.spawn(
                  PetalServer.create(
                      settings.petal(),
                      new NodeWorld(holding, world.clock(), world.random(), world.nodes()),
                      () -> disks.get(name).open(node.files()),
                      status -> {}),
                  PetalServer.NAME));
          if (servers.equals(List.of(name))) {
            context.spawn(
                PetalManager.create(settings.petal(), world.network(), disks::size),
                PetalMessage.MANAGER);
            context.spawn(
                LockServer.create(settings.lock(), world, Runnable::run, status -> {}),
                LockServer.NAME);
          } else if (servers.contains(name)) {
            group.start(context, node);
            RaftSingleton.start(
                context.getSystem(),
                PetalMessage.MANAGER,
                run ->
                    PetalManager.create(
                        settings.petal(),
                        world.network(),
                        disks::size,
                        leaving -> false,
                        hints.at(name)));
            RaftSingleton.start(
                context.getSystem(),
                LockServer.NAME,
                run ->
                    LockServer.create(
                        settings.lock(), world, hints.at(name), run::whenConfirmed, status -> {}));
          }
        });
  }

  /** The node starts again, and its Petal server finds nothing. */
  void replaceDisk(String name) {
    sim.node(name).crash();
    emptyFolder(name);
    sim.node(name).restart();
  }

  /** The server finds nothing when it next opens its store. */
  void emptyFolder(String name) {
    disks.put(name, new SimulatedDisk(++diskNumbers));
  }

  private NodeWorld world(SimNodeContext node) {
    SimulatedNetwork plain = new SimulatedNetwork(node);
    Network network =
        new FilteredNetwork(
            new WatchedNetwork(plain, (to, message) -> watch.onSend(message)),
            message -> filter.passes(node.nodeName(), message));
    List<Address> members =
        servers.stream().map(name -> SimulatedNetwork.address(name, "")).toList();
    return new NodeWorld(network, plain, node.random(), () -> members);
  }

  /**
   * Begins the work as a task of the node. If that is down, or crashes, there is never a result.
   */
  <T> CompletionStage<T> on(
      String workstation, Function<FrangipaniClient, CompletionStage<T>> work) {
    return on(workstation, () -> work.apply(clients.get(workstation)));
  }

  /** One more workstation on the node, from one of its tasks. */
  FrangipaniClient mount(String node) {
    return mounts.get(node).get();
  }

  /** Unmounts in order; later calls go to a new workstation. */
  CompletionStage<Void> remount(String workstation) {
    return on(workstation, old -> clients.put(workstation, mount(workstation)).unmount());
  }

  /** Runs until the work has ended, and throws what it has failed with. */
  <T> T await(String workstation, Function<FrangipaniClient, CompletionStage<T>> work) {
    CompletableFuture<T> result = on(workstation, work).toCompletableFuture();
    sim.runUntil("each call ends", result::isDone, LIMIT);
    return result.join();
  }

  /** Waits until each partition is where it belongs, and compares its copies. */
  void awaitWholeDisk() {
    List<Long> all = disks.values().stream().map(disk -> disk.number).sorted().toList();
    sim.runUntil(
        "Petal has all its copies again",
        () -> {
          PetalMap map = watch.map();
          return map.servers().size() == all.size()
              && map.up(all).size() == all.size()
              && map.degraded() == 0
              && !map.snapshots().sweep();
        },
        LIMIT);
    sim.runUntil(
        "the replicas are equal, and other servers have nothing",
        () -> IntStream.range(0, watch.map().partitions().size()).allMatch(this::isEqual),
        LEASE);
  }

  /** Of a whole disk. A pass that has begun before the damage may miss it, so there are two. */
  void awaitScrub() {
    sim.runUntil(
        "the scrubber replaces each damaged copy",
        () -> disks.values().stream().noneMatch(SimulatedDisk::hasDamage),
        SCRUB_PERIOD.multipliedBy(2));
  }

  private boolean isEqual(int partition) {
    List<Long> replicas = watch.map().partitions().get(partition).replicas();
    Map<Boolean, Set<List<Long>>> stamps =
        disks.values().stream()
            .collect(
                Collectors.partitioningBy(
                    disk -> replicas.contains(disk.number),
                    Collectors.mapping(
                        disk -> disk.stamps(watch.map(), partition), Collectors.toSet())));
    return stamps.get(true).size() == 1 && stamps.get(false).stream().allMatch(List::isEmpty);
  }
}
