package dev.troupe.gfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.GfsMessage.MasterAt;
import dev.troupe.gfs.chunkserver.Input;
import dev.troupe.gfs.disk.SimulatedFolder;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.sim.HoldingNetwork;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A simulated file system: the real master, chunkservers and clients, each on a node. */
final class GfsWorld implements AutoCloseable {

  static final String MASTER = "master";
  static final String DISK_DISPATCHER = "troupe.gfs.chunkserver.disk-dispatcher";

  /** Chunks are small and times short, so that a run of some seconds has much of everything. */
  private static final String SETTINGS =
      """
      troupe.gfs {
        chunk-size = 4 KiB
        lease = 2 s
        heartbeat = 150 ms
        server-lease = 600 ms
        packs.max-file-size = 0
        master {
          tick = 100 ms
          start-wait = 800 ms
          suspect-after = 500 ms
          missing-after = 2500 ms
          order-timeout = 500 ms
          request-timeout = 2 s
          garbage-delay = 2 s
          keep-deleted = 2 s
          checkpoint-piece = 1 KiB
          draft-timeout = 8 s
          snapshot-events = 200
          snapshot-step = 1
        }
        chunkserver {
          kept-free = 0
          data-kept = 1 s
          repeat-after = 100 ms
          secondary-timeout = 500 ms
          disk-dispatcher { simulated-delay-min = 50 us, simulated-delay-max = 400 us }
        }
        client {
          time-limit = 8 s
          master-wait = 200 ms
          server-wait = 600 ms
          pause = 40 ms
          write-window = 8
          renew-draft = 1 s
          append-idle = 1 s
        }
      }
      """;

  private static final long DISK_BYTES = 64L << 20;

  /** Who uses the file system on a node. */
  record User(Gfs gfs, ActorSystem<?> system, SimulatedNetwork network) {}

  private record Work(Consumer<User> work) {}

  final Sim sim;
  final ProtocolWatch watch;
  private final long diskBytes;
  final SimChunkServers chunkServers = new SimChunkServers(this);
  final FullBuffers buffers = new FullBuffers();
  private final List<String> servers = new ArrayList<>();
  private final Map<String, FailingFolder> folders = new TreeMap<>();
  private final Set<String> switchedOff = new TreeSet<>();
  private BiPredicate<Address, KryoMessage> lost = (to, message) -> false;

  /**
   * @param chunkServers how many, in racks of two
   * @param replay the command that replays a run
   */
  GfsWorld(long seed, int chunkServers, List<String> users, String replay) {
    this(seed, chunkServers, users, replay, "");
  }

  /** Creates a world with further settings. */
  GfsWorld(long seed, int chunkServers, List<String> users, String replay, String settings) {
    this(seed, chunkServers, users, replay, settings, false);
  }

  /**
   * @param lifeSize whether the network and the disks take pieces and chunks of the default sizes
   */
  GfsWorld(
      long seed,
      int chunkServers,
      List<String> users,
      String replay,
      String settings,
      boolean lifeSize) {
    diskBytes = lifeSize ? 1L << 30 : DISK_BYTES;
    SimSettings usual = SimSettings.defaults();
    sim =
        Sim.seeded(
            seed,
            (lifeSize ? usual.withMaxMessageBytes(2 * GfsLimits.PIECE) : usual)
                .withNodeConfig(SETTINGS + (hasPacks(seed) ? SimPackers.SETTINGS : "") + settings)
                .withReplayHint(replay));
    watch = new ProtocolWatch(sim);
    sim.node(MASTER, this::master);
    for (int i = 1; i <= chunkServers; i++) {
      addServer();
    }
    users.forEach(user -> sim.node(user, this::user));
  }

  static boolean hasPacks(long seed) {
    return seed >= SimPackers.FIRST_SEED;
  }

  /** Starts one more chunkserver, and returns its name. */
  String addServer() {
    String server = "s" + (servers.size() + 1);
    servers.add(server);
    sim.node(server, world -> chunkServer(world, rack(server)));
    return server;
  }

  private static String rack(String server) {
    return "rack" + (Integer.parseInt(server.substring(1)) + 1) / 2;
  }

  /** In how many racks these chunkservers stand. */
  static int racks(List<String> servers) {
    return (int) servers.stream().map(GfsWorld::rack).distinct().count();
  }

  List<String> servers() {
    return servers;
  }

  /** How many chunkservers are not switched off. */
  int running() {
    return servers.size() - switchedOff.size();
  }

  boolean isSwitchedOn(String server) {
    return !switchedOff.contains(server);
  }

  /** Ends a chunkserver until it is switched on, whoever starts its node meanwhile. */
  void switchOff(String server) {
    switchedOff.add(server);
    sim.node(server).crash();
  }

  void switchOn(String server) {
    if (switchedOff.remove(server)) {
      sim.node(server).crash();
      sim.node(server).restart();
    }
  }

  /** That of a chunkserver. */
  FailingFolder folder(String server) {
    return folders.computeIfAbsent(
        server, name -> new FailingFolder(new SimulatedFolder(sim.node(name).files(), diskBytes)));
  }

  /** From now on just these messages are lost, beside those that the links lose. */
  void lose(BiPredicate<Address, KryoMessage> messages) {
    lost = messages;
  }

  private Network watched(SimulatedNetwork network) {
    return new ChosenLosses(
        buffers.over(watch.over(network)), (to, message) -> lost.test(to, message));
  }

  private Behavior<SimMasters.Command> master(SimNodeContext world) {
    return Behaviors.setup(
        context -> {
          SimulatedNetwork network = new SimulatedNetwork(world);
          return SimMasters.create(
              watched(network), network, world.random(), sim.node(MASTER).disk(), sim.seed());
        });
  }

  private Behavior<Void> chunkServer(SimNodeContext world, String rack) {
    if (switchedOff.contains(world.nodeName())) {
      return Behaviors.ignore();
    }
    return Behaviors.setup(
        context -> {
          SimulatedNetwork network = new SimulatedNetwork(world);
          Config config =
              chunkServers.config(world.nodeName(), context.getSystem().settings().config());
          ActorRef<ChunkServer.Command> server =
              context.spawn(
                  ChunkServer.withDisks(
                      ChunkServerSettings.of(
                          ConfigFactory.parseMap(Map.of("troupe.gfs.chunkserver.rack", rack))
                              .withFallback(config)),
                      HoldingNetwork.bySeed(sim.seed(), watched(network), context.getSystem()),
                      network,
                      world.random(),
                      chunkServers.folders(world.nodeName()),
                      context
                          .getSystem()
                          .dispatchers()
                          .lookup(DispatcherSelector.fromConfig(DISK_DISPATCHER)),
                      chunkServers.watcher(world.nodeName())),
                  "chunkserver");
          context.watch(server);
          server
              .<Input>unsafeUpcast()
              .tell(
                  new Input.Received(
                      new MasterAt(SimulatedNetwork.address(MASTER, GfsActors.MASTER))));
          return Behaviors.empty();
        });
  }

  private Behavior<Work> user(SimNodeContext world) {
    return Behaviors.setup(
        context -> {
          SimulatedNetwork network = new SimulatedNetwork(world);
          List<Address> nodes =
              servers.stream()
                  .map(server -> SimulatedNetwork.address(server, GfsActors.CHUNK_SERVER))
                  .toList();
          ActorSystem<?> system = context.getSystem();
          Gfs gfs =
              Gfs.connect(
                  system,
                  new GfsClientWorld(
                      watched(network),
                      network,
                      world.random(),
                      ClientSettings.of(system.settings().config()),
                      nodes));
          User user = new User(gfs, system, network);
          return Behaviors.receiveMessage(
              message -> {
                message.work().accept(user);
                return Behaviors.same();
              });
        });
  }

  /** Does something on a user's node; nothing if that is down. */
  static void on(SimNode node, Consumer<User> work) {
    node.tell(new Work(work));
  }

  @Override
  public void close() {
    sim.close();
  }
}
