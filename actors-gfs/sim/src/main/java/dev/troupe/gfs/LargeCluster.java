package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Report;
import dev.troupe.gfs.GfsMessage.ReportWanted;
import dev.troupe.gfs.master.MasterNode;
import dev.troupe.gfs.master.Peers;
import dev.troupe.gfs.master.Setup;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;

/**
 * The real master with its journal and default settings, and {@link ModelChunkServer}s, in virtual
 * time. The master takes over a full cluster while a hundredth of the registrations' messages is
 * lost. Then one chunkserver dies, and its chunks get their replicas back (§6.2.5).
 */
@InternalApi
public final class LargeCluster {

  /**
   * The size of a cluster.
   *
   * @param servers a multiple of 5, at least 10
   * @param chunks of 64 MiB, each with three replicas
   */
  public record Size(int servers, int chunks) {}

  /**
   * What a run has taken.
   *
   * @param registration from the master's beginning until the last chunkserver has registered
   * @param lostParts of registrations
   * @param repair from when the master gives the dead chunkserver up until the last copy is done
   * @param copies that were made
   * @param mostCopies that one chunkserver took part in at a time
   * @param longestStep for which the master answered nobody
   * @param heapBytes in use after the registration and a full collection, in the whole JVM
   */
  public record Result(
      Duration registration,
      int lostParts,
      Duration repair,
      int copies,
      int mostCopies,
      Duration longestStep,
      long heapBytes) {}

  private static final String REPAIR = "just the lost replicas are made anew (§4.3)";
  private static final Duration LATENCY = Duration.ofNanos(200_000);
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** For each wait, and a second more for every so many chunks. */
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private static final int CHUNKS_A_SECOND = 3_000;
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(10);
  private static final String SETTINGS = "troupe.gfs.master.files = 100000000";

  private final Sim sim;
  private final ModelLayout layout;
  private final Duration limit;
  private final LongSupplier processorNanos;
  private final Consumer<String> progress;
  private final Map<String, ModelChunkServer> servers = new LinkedHashMap<>();
  private Consumer<KryoMessage> master = message -> {};
  private MasterStatus status = MasterStatus.RECOVERING;
  private int lostParts;

  /** Whether the simulation's present step is a chunkserver's. */
  private boolean modelled;

  /** Until when the master works on what it has been given. */
  private Duration busyUntil = Duration.ZERO;

  private Duration longestStep = Duration.ZERO;

  private final ModelChunkServer.Cluster cluster =
      new ModelChunkServer.Cluster() {
        @Override
        public void toMaster(KryoMessage message) {
          carry(message, () -> master.accept(message));
        }

        @Override
        public void later(Duration delay, Runnable action) {
          sim.schedule(delay, () -> model(action));
        }

        @Override
        public ModelChunkServer server(String node) {
          return servers.get(node);
        }
      };

  private LargeCluster(Sim sim, Size size, LongSupplier processorNanos, Consumer<String> progress) {
    this.sim = sim;
    this.layout = new ModelLayout(size.servers(), size.chunks());
    this.limit = LIMIT.plusSeconds(size.chunks() / CHUNKS_A_SECOND);
    this.processorNanos = processorNanos;
    this.progress = progress;
    for (int i = 0; i < size.servers(); i++) {
      servers.put(ModelLayout.node(i), new ModelChunkServer(i, layout, cluster));
    }
  }

  /**
   * Runs a cluster of this size.
   *
   * @param timed whether the master's work takes as much virtual time as it takes on this machine's
   *     processor; else it takes none, and each run is the same
   * @param progress gets a line now and then
   * @throws AssertionError if the master copies too early or too much, or leaves a chunk out
   */
  public static Result run(Size size, boolean timed, Consumer<String> progress) {
    SimSettings settings =
        SimSettings.defaults().withNodeConfig(SETTINGS).withMaxSteps(Long.MAX_VALUE);
    LongSupplier nanos =
        timed ? ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime : () -> 0;
    try (Sim sim = Sim.seeded(1, settings)) {
      return new LargeCluster(sim, size, nanos, progress).run();
    }
  }

  private Result run() {
    Metadata state = layout.state();
    progress.accept("The master's tables are made, and it takes over.");
    sim.node("master", world -> master(world, state));
    int number = 0;
    for (ModelChunkServer server : servers.values()) {
      sim.schedule(
          SECOND.multipliedBy(number++).dividedBy(servers.size()),
          () -> sim.every(SECOND, () -> model(server::beat)));
    }
    sim.every(BETWEEN_LINES, () -> model(() -> progress.accept(line())));
    await("all register", () -> servers.values().stream().allMatch(one -> one.registered));
    Duration registration = sim.now();
    long heapBytes = heapBytes();
    await("no chunk lacks a replica", () -> !status.awaitsReports() && isWell());
    if (copies() > 0) {
      throw sim.failure(REPAIR, copies() + " copies are made though nothing was lost");
    }
    servers.get(ModelLayout.node(0)).dead = true;
    progress.accept(line() + "; a chunkserver dies");
    await("it is missing", () -> status.chunkServers().size() < servers.size());
    Duration missing = sim.now();
    await("its chunks are copied", () -> copies() >= layout.replicasOfAServer());
    Duration repair = sim.now().minus(missing);
    await("the master knows it", this::isWell);
    check();
    int max = servers.values().stream().mapToInt(one -> one.maxCopies).max().orElseThrow();
    return new Result(registration, lostParts, repair, copies(), max, longestStep, heapBytes);
  }

  private boolean isWell() {
    return status.chunksBelowReplication() == 0 && status.copies() == 0;
  }

  private int copies() {
    return servers.values().stream().mapToInt(ModelChunkServer::copied).sum();
  }

  /** By the chunkservers' own account. */
  private void check() {
    Map<Long, Integer> replicas = new HashMap<>();
    for (ModelChunkServer server : servers.values()) {
      server.versions.keySet().forEach(handle -> replicas.merge(handle, 1, Integer::sum));
    }
    // A modelled chunkserver registers only once, so one that the master has dropped stays away.
    if (status.chunkServers().size() != servers.size() - 1) {
      throw sim.failure(REPAIR, "a chunkserver that runs was taken for missing: " + line());
    }
    List<Long> lost = layout.handles(0, Long.MIN_VALUE, Integer.MAX_VALUE);
    if (replicas.size() != lost.size()
        || copies() != lost.size()
        || !lost.stream().allMatch(one -> replicas.getOrDefault(one, 0) == ModelLayout.REPLICAS)) {
      throw sim.failure(REPAIR, "not just the lost chunks have three new replicas");
    }
  }

  private void await(String what, BooleanSupplier condition) {
    Duration end = sim.now().plus(limit);
    Duration next = sim.now();
    while (sim.now().compareTo(end) < 0) {
      if (sim.now().compareTo(next) >= 0) {
        if (condition.getAsBoolean()) {
          return;
        }
        next = sim.now().plusMillis(20);
      }
      step();
    }
    throw sim.failure(what, line());
  }

  private void step() {
    modelled = false;
    long begin = processorNanos.getAsLong();
    sim.step();
    if (!modelled) {
      Duration spent = Duration.ofNanos(processorNanos.getAsLong() - begin);
      busyUntil = sim.now().plus(untilFree()).plus(spent);
      longestStep = spent.compareTo(longestStep) > 0 ? spent : longestStep;
    }
  }

  private Duration untilFree() {
    return busyUntil.compareTo(sim.now()) > 0 ? busyUntil.minus(sim.now()) : Duration.ZERO;
  }

  private void model(Runnable action) {
    modelled = true;
    action.run();
  }

  /** Messages to and from the master wait, in their order, while it works. */
  private void carry(KryoMessage message, Runnable deliver) {
    boolean isPart =
        message instanceof Report || (message instanceof ReportWanted ask && ask.most() > 0);
    if (isPart && sim.random().nextInt(100) == 0) {
      lostParts++;
    } else {
      cluster.later(LATENCY, () -> cluster.later(untilFree(), deliver));
    }
  }

  private Behavior<?> master(SimNodeContext world, Metadata state) {
    Network network =
        new Network() {
          @Override
          public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
            master = message -> receiver.tell(type.cast(message));
            return SimulatedNetwork.address(world.nodeName(), actor);
          }

          @Override
          public void unregister(String actor) {}

          @Override
          public void send(Address to, KryoMessage message) {
            carry(message, () -> servers.get(to.node()).take(message));
          }
        };
    return Behaviors.<MasterCommand>setup(
        context -> {
          GfsSettings gfs = GfsSettings.of(context.getSystem().settings().config());
          NodeClock clock = new SimulatedNetwork(world);
          return MasterNode.withOwnStandby(
              new Setup(
                  gfs,
                  network,
                  clock,
                  world.random(),
                  now -> status = now,
                  Peers.NONE,
                  Runnable::run),
              Standby.create(gfs, () -> state));
        });
  }

  private String line() {
    return String.format(
        Locale.ROOT,
        "%4d s: %,d chunkservers with %,d replicas; %,d chunks lack one, %,d are being copied",
        sim.now().toSeconds(),
        status.chunkServers().size(),
        status.chunkServers().stream().mapToLong(MasterStatus.ChunkServerStatus::replicas).sum(),
        status.chunksBelowReplication(),
        status.copies());
  }

  private static long heapBytes() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
