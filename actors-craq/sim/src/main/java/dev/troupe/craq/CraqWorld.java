package dev.troupe.craq;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.craq.CraqStatus.NodeStatus;
import dev.troupe.craq.chain.ChainLog;
import dev.troupe.craq.chain.Host;
import dev.troupe.craq.chain.Lease;
import dev.troupe.craq.chain.Meters;
import dev.troupe.craq.chain.Replica;
import dev.troupe.craq.manager.Manager;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Chain.Copy;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.protocol.CraqMessage;
import dev.troupe.craq.protocol.CraqMessage.Ack;
import dev.troupe.craq.protocol.CraqMessage.Batch;
import dev.troupe.craq.protocol.CraqMessage.Fetch;
import dev.troupe.craq.protocol.CraqMessage.Grant;
import dev.troupe.craq.protocol.CraqMessage.Offer;
import dev.troupe.craq.protocol.CraqMessage.Reconfigured;
import dev.troupe.craq.protocol.Outbox;
import dev.troupe.craq.router.CraqClient;
import dev.troupe.craq.store.Store;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.sim.FilteredNetwork;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.net.sim.WatchedNetwork;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.testkit.sim.SimWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The manager on the node m, and servers with their clients on n1, n2 and so on. */
final class CraqWorld extends SimWorld {
  static final String MANAGER = "m";
  static final Duration LIMIT = Duration.ofSeconds(60);

  /** Short times, so that faults outlast leases; small sizes, so that all limits are met. */
  static final String SMALL =
      """
      troupe.craq {
        chains = 4, lease = 300ms, max-stall = 600ms, replace-after = 1500ms, copies-at-once = 2
        call-timeout = 2s, repeat-after = 40ms, sweep-every = 300ms
        batch-bytes = 600, write-buffer-bytes = 8 KiB
      }
      """;

  private static final Map<String, SimSettings> SETTINGS = new ConcurrentHashMap<>();

  /** A message between two nodes. */
  record Sent(String from, String to, CraqMessage message) {}

  final List<String> servers = new ArrayList<>();

  /** Sees each message; one for which it says false is lost. */
  Predicate<Sent> carries = sent -> true;

  /** How long a message waits before it leaves. */
  Function<Sent, Duration> waits = sent -> Duration.ZERO;

  private final Map<String, SimStore> stores = new HashMap<>();
  private final Map<String, CraqClient> clients = new HashMap<>();
  private final List<Meters> meters = new ArrayList<>();
  private Configuration configuration = Configuration.NONE;

  CraqWorld(long seed, String replay, int nodes, String settings) {
    super(seed, simulated(settings).withReplayHint(replay));
    addNode(MANAGER);
    for (int i = 0; i < nodes; i++) {
      addServer();
    }
  }

  private static SimSettings simulated(String settings) {
    String all = settings + "\ntroupe.craq.journal-plugin = \"\"";
    return SETTINGS.computeIfAbsent(all, SimSettings.defaults()::withNodeConfig);
  }

  String addServer() {
    String name = "n" + (servers.size() + 1);
    servers.add(name);
    addNode(name);
    return name;
  }

  private void addNode(String name) {
    stores.put(name, new SimStore());
    addNode(name, this::start);
  }

  /** The manager's node holds no chains, and has a client like the others. */
  private void start(ActorContext<?> root, SimNodeContext node) {
    String name = node.nodeName();
    Config config = root.getSystem().settings().config();
    Config own = ConfigFactory.parseMap(Map.of("troupe.craq.hold-chains", !name.equals(MANAGER)));
    SimulatedNetwork network = new SimulatedNetwork(node);
    Outbox outbox =
        new Outbox(
            new WatchedNetwork(network, (to, message) -> onWire(message)),
            name,
            root.getExecutionContext(),
            Runnable::run);
    Host host =
        new Host(
            name,
            CraqSettings.of(own.withFallback(config)),
            new WatchedNetwork(
                new FilteredNetwork(network, leftToCarry -> false),
                (to, message) -> carry(network, outbox, to, message)),
            outbox,
            network,
            node.random(),
            any -> true,
            () -> Optional.of(MANAGER));
    meters.add(host.meters());
    if (name.equals(MANAGER)) {
      root.spawn(Manager.create(host, any -> false, () -> servers.size() + 1), Host.MANAGER);
    }
    Supplier<Store> store = () -> stores.get(name).open(node, () -> onServerFailed(name));
    clients.put(name, CraqClient.start(host, store, root::spawn));
    root.getChildren().forEach(root::watch); // else the next crash would hide an actor's end
  }

  /** A server starts again after any exception, which would hide a bug. */
  private void onServerFailed(String node) {
    count("servers that a disk has stopped");
    require(hasHadDiskFault(node), "a server fails only with its disk", node);
  }

  /** Of the node's present incarnation. */
  Replica replica(String node, int chain) {
    return clients.get(node).host().lease().get().replicas().get(chain);
  }

  SimStore store(String node) {
    return stores.get(node);
  }

  /** The node comes back with an empty disk. */
  void replaceDisk(String node) {
    sim.node(node).replaceDisk();
    stores.put(node, new SimStore());
    sim.node(node).restart();
  }

  /** As the manager has last sent it. */
  Chain chain(int number) {
    return configuration.chains().get(number);
  }

  /** Begins a call as a task of the node. If that is down or crashes, there is never a result. */
  <T> CompletableFuture<T> on(String node, Function<CraqClient, CompletionStage<T>> call) {
    return on(node, () -> call.apply(clients.get(node)));
  }

  <T> T call(String node, Function<CraqClient, CompletionStage<T>> call) {
    return sim.await(on(node, call), LIMIT);
  }

  /** Runs until the manager's status is a wanted one. */
  CraqStatus awaitStatus(String rule, Predicate<CraqStatus> wanted) {
    List<CraqStatus> found = new ArrayList<>();
    Cancellable asking =
        sim.every(
            Duration.ofMillis(100),
            () -> {
              var unused =
                  on(MANAGER, CraqClient::status)
                      .thenAccept(now -> Optional.of(now).filter(wanted).ifPresent(found::add));
            });
    sim.runUntil(rule, () -> !found.isEmpty(), LIMIT);
    asking.cancel();
    return found.get(0);
  }

  /** Until all nodes that are up have a lease, and the chains are where they belong. */
  CraqStatus awaitSettled() {
    long up = sim.nodes().stream().filter(SimNode::isUp).count();
    return awaitStatus(
        "the chains become whole",
        now -> now.settled() && now.nodes().stream().filter(NodeStatus::alive).count() == up);
  }

  /** Over all incarnations of all nodes. */
  long sum(ToLongFunction<CraqCounters> counter) {
    return meters.stream().map(one -> one.read(null)).mapToLong(counter).sum();
  }

  @Override
  public Counts counts() {
    return super.counts()
        .with("clean reads", sum(CraqCounters::cleanReads))
        .with("dirty reads", sum(CraqCounters::dirtyReads))
        .with("repeated calls", sum(CraqCounters::repeats))
        .with("writes sent again", sum(CraqCounters::resent))
        .with("evicted items", sum(CraqCounters::evicted))
        .with("expired items", sum(CraqCounters::expired));
  }

  private void see(Configuration now) {
    if (now.version() <= configuration.version()) {
      return;
    }
    for (Chain before : configuration.chains()) {
      Chain after = now.chains().get(before.number());
      for (Copy member : before.members()) {
        if (!after.members().contains(member)) {
          boolean isHead = member.equals(before.head());
          count(
              (isHead ? "heads" : member.equals(before.tail()) ? "tails" : "middles") + " removed");
        }
      }
      if (before.joiner().filter(after.members()::contains).isPresent()) {
        count("joins");
      }
    }
    configuration = now;
  }

  private void onWire(KryoMessage message) {
    if (message instanceof Batch || message instanceof Offer) {
      count(message instanceof Batch ? "batches" : "single offers");
    }
  }

  private void requireOnAllDisks(String actor, Ack ack) {
    for (Chain chain : configuration.chains()) {
      if (chain.epoch() == ack.epoch() && Replica.name(chain.number()).equals(actor)) {
        chain
            .members()
            .forEach(
                member ->
                    require(
                        !lacks(member, chain, ack.committed()),
                        "a committed write is on each member's disk",
                        member));
      }
    }
  }

  private boolean lacks(Copy member, Chain chain, long number) {
    Lease lease = clients.get(member.node()).host().lease().get();
    if (lease == null || lease.replicas().isEmpty()) {
      return false;
    }
    ChainLog log = lease.replicas().get(chain.number()).log;
    return log.since() == member.since() && log.durable() < number;
  }

  private void carry(SimulatedNetwork network, Outbox outbox, Address to, KryoMessage message) {
    if (message instanceof Grant grant) {
      grant.configuration().ifPresent(this::see);
    } else if (message instanceof Reconfigured told) {
      see(told.configuration());
    } else if (message instanceof Fetch fetch
        && fetch.committed() < 0
        && !fetch.known().orElseThrow().entries().isEmpty()) {
      count("copies begun on old items");
    } else if (message instanceof Ack ack) {
      requireOnAllDisks(to.actor(), ack);
    }
    String from = network.world().nodeName();
    Sent sent = new Sent(from, to.node(), (CraqMessage) message);
    if (carries.test(sent)) {
      Duration wait = waits.apply(sent);
      if (wait.isZero()) {
        outbox.send(to, sent.message());
      } else {
        sim.schedule(wait, () -> network.send(to, sent.message()));
      }
    }
  }
}
