package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.disk.Checksums;
import dev.troupe.gfs.disk.SimulatedFolder;
import dev.troupe.gfs.protocol.DataId;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Simulated chunkservers, and one node that plays master and client as the test tells it. */
final class ChunkServerSim implements AutoCloseable {
  private static final Config DEFAULTS = ConfigFactory.load();
  static final long CHUNK = 1 << 19;
  static final long HANDLE = 7;
  private static final long DISK_BYTES = 1L << 40;
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final String TEST = "test";

  private record Letter(Address to, KryoMessage message) {}

  final Sim sim;
  final Address master = SimulatedNetwork.address(TEST, GfsActors.MASTER);
  final Address client = SimulatedNetwork.address(TEST, "client");

  /** All that master and client have got, in order. */
  final List<GfsMessage> got = new ArrayList<>();

  /** Whether heartbeats are answered. */
  boolean answers = true;

  /** What answers to heartbeats say is to be deleted. */
  List<ReplicaReport> garbage = List.of();

  /** Chunkservers whose disks never end what they are given. */
  final List<String> hangingDisks = new ArrayList<>();

  /** Chunkservers that have answered {@link #drain}. */
  final List<String> drained = new ArrayList<>();

  private final Map<String, ActorRef<Done>> drainers = new TreeMap<>();
  private long ids;

  ChunkServerSim(long seed, String... servers) {
    SimSettings settings = SimSettings.defaults().withNodeConfig("troupe.gfs.heartbeat = 1s");
    sim = Sim.seeded(seed, settings);
    for (String server : servers) {
      sim.node(server, this::chunkServer);
    }
    sim.node(TEST, this::test);
    for (String server : servers) {
      tell(server, new GfsMessage.MasterAt(master));
    }
  }

  static Address server(String node) {
    return SimulatedNetwork.address(node, GfsActors.CHUNK_SERVER);
  }

  private Behavior<ChunkServer.Command> chunkServer(SimNodeContext world) {
    SimulatedNetwork net = new SimulatedNetwork(world);
    return Behaviors.setup(
        context -> {
          drainers.put(world.nodeName(), context.spawn(drainer(world.nodeName()), "drainer"));
          Executor disk =
              context
                  .getSystem()
                  .dispatchers()
                  .lookup(DispatcherSelector.fromConfig("troupe.gfs.chunkserver.disk-dispatcher"));
          return ChunkServer.create(
              ChunkServerSettings.of(DEFAULTS),
              net,
              net,
              world.random(),
              new SimulatedFolder(world.files(), DISK_BYTES),
              work -> {
                if (!hangingDisks.contains(world.nodeName())) {
                  disk.execute(work);
                }
              },
              status -> {});
        });
  }

  private Behavior<Done> drainer(String server) {
    return Behaviors.receiveMessage(
        done -> {
          drained.add(server);
          return Behaviors.same();
        });
  }

  void drain(String server) {
    sim.node(server).tell(new ChunkServer.Drain(drainers.get(server)));
  }

  private Behavior<Letter> test(SimNodeContext world) {
    world.network().register(master.actor(), message -> take(world, (GfsMessage) message));
    world.network().register(client.actor(), message -> got.add((GfsMessage) message));
    return Behaviors.receiveMessage(
        letter -> {
          world.network().send(letter.to.node(), letter.to.actor(), letter.message);
          return Behaviors.same();
        });
  }

  private void take(SimNodeContext world, GfsMessage message) {
    got.add(message);
    if (message instanceof GfsMessage.Register part && part.last()) {
      send(world, part.server(), new GfsMessage.Registered(master, part.incarnation()));
    } else if (message instanceof GfsMessage.Heartbeat beat && answers) {
      GfsMessage seen =
          new GfsMessage.HeartbeatSeen(
              master, beat.incarnation(), beat.sentNanos(), beat.leases(), garbage, 5_000);
      send(world, beat.server(), seen);
    }
  }

  private static void send(SimNodeContext world, Address to, KryoMessage message) {
    world.network().send(to.node(), to.actor(), message);
  }

  void tell(String server, GfsMessage message) {
    sim.node(TEST).tell(new Letter(server(server), message));
  }

  long nextId() {
    return ++ids;
  }

  <M extends GfsMessage> Stream<M> all(Class<M> type, Predicate<M> wanted) {
    return List.copyOf(got).stream().filter(type::isInstance).map(type::cast).filter(wanted);
  }

  /** Waits for a message; what came before counts, too. */
  <M extends GfsMessage> M await(Class<M> type, Predicate<M> wanted) {
    sim.runUntil(type.getSimpleName(), () -> all(type, wanted).findFirst().isPresent(), LIMIT);
    return all(type, wanted).findFirst().orElseThrow();
  }

  /** Has an order done, whatever the answer. */
  GfsMessage.ReplicaDone order(String server, GfsMessage.ReplicaOrder order) {
    tell(server, order);
    return await(
        GfsMessage.ReplicaDone.class,
        done -> done.id() == order.id() && done.server().equals(server));
  }

  /** A chunk without data on these servers, the first of which is the primary. */
  void begin(long version, String... servers) {
    for (String server : servers) {
      order(server, new GfsMessage.CreateReplica(master, nextId(), HANDLE, version, 0, false));
    }
    grant(version, 0, servers);
  }

  GfsMessage.ReplicaDone grant(long version, long length, String... servers) {
    List<Address> replicas = Stream.of(servers).map(ChunkServerSim::server).toList();
    return order(
        servers[0],
        new GfsMessage.GrantLease(
            master, nextId(), HANDLE, version, length, 60_000, replicas, CHUNK));
  }

  /** Pushes bytes along the chain of these servers, and waits until all have them. */
  DataId push(byte[] bytes, String... servers) {
    DataId data = new DataId("test", nextId());
    List<Address> chain = Stream.of(servers).skip(1).map(ChunkServerSim::server).toList();
    int[] sums = Checksums.ofBlocks(bytes, bytes.length);
    tell(servers[0], new GfsMessage.Push(client, data, bytes, sums, chain));
    for (String server : servers) {
      await(
          GfsMessage.Pushed.class,
          pushed -> pushed.data().equals(data) && pushed.server().equals(server));
    }
    return data;
  }

  /** Asks the primary to write; gives its answer. */
  GfsMessage write(String primary, long version, DataId data, long offset) {
    long id = nextId();
    tell(primary, new GfsMessage.Write(client, id, HANDLE, version, data, offset, false));
    return answer(id);
  }

  /** Sends again and again until there is what is waited for. */
  void insist(Runnable send, BooleanSupplier done) {
    for (int i = 0; !done.getAsBoolean(); i++) {
      assertThat(i).as("attempts").isLessThan(100);
      send.run();
      Duration end = sim.now().plusSeconds(1);
      while (!done.getAsBoolean() && sim.now().compareTo(end) < 0) {
        sim.runFor(Duration.ofMillis(5));
      }
    }
  }

  GfsMessage read(String server, long version, long offset, int max) {
    long id = nextId();
    tell(server, new GfsMessage.Read(client, id, HANDLE, version, offset, max));
    return answer(id);
  }

  GfsMessage answer(long id) {
    return (GfsMessage) await(GfsMessage.Answer.class, answer -> answer.id() == id);
  }

  @Override
  public void close() {
    sim.close();
  }
}
