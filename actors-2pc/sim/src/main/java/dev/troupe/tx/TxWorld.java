package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.replicated.sim.SimulatedGroup;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.tx.coordinator.TransactionCoordinator;
import dev.troupe.tx.participant.TableParticipant;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.resource.ResourceManager;
import dev.troupe.tx.sim.World;
import dev.troupe.tx.site.Hints;
import dev.troupe.tx.site.SiteNetwork;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * The coordinator on n1, the participants a on n2 and b on n3; or all three on the group of these
 * nodes. The node c1 has a resource. Each node has a client, and two have {@link Ledgers}. The
 * group also has entities.
 */
final class TxWorld extends World {
  static final String CLIENT = "c1";
  static final String ON_GROUP =
      "troupe.tx { journal-plugin = troupe.replicated.journal, snapshot-plugin = troupe.replicated.snapshot-store }\n";

  private static final Map<String, SimSettings> SETTINGS = new ConcurrentHashMap<>();
  static final String USUAL =
      """
      troupe.kryo.modules.tx-sim = "dev.troupe.tx.SimShardingKryo"
      troupe.replicated.part-bytes = 64 KiB
      troupe.tx { time-limit = 2s, vote-timeout = 1s, resend-interval = 60ms, snapshot-events = 25 }
      troupe.tx.commit-timeout = 1s
      troupe.tx.pool { max-connections = %s, max-wait = 0 } # a simulation has one thread
      """
          .formatted(SimXaDatabase.MAX_CONNECTIONS);

  final boolean onGroup;
  final Site coordinator;
  final Site a;
  final Site b;
  final Site outside = site("outside", List.of(CLIENT));
  final SimResource resource = new SimResource(this);
  final Ledgers ledgers;
  final SimSharding sharding = new SimSharding(this);

  final SimBodyThreads bodyThreads = new SimBodyThreads();
  final Map<String, TxSetup> setups = new HashMap<>();

  /** By node, those that its failure detector suspects. */
  final Map<String, Set<String>> suspected = new HashMap<>();

  /** The transitions that have occurred, each as the simple names of its two states. */
  final Set<List<String>> atCoordinator = new HashSet<>();

  final Set<List<String>> atParticipants = new HashSet<>();

  /** A message between two nodes. */
  record Sent(String from, Address to, TxMessage message) {}

  /** Sees each message; one for which it says false is lost. */
  Predicate<Sent> carries = sent -> true;

  private final SimulatedGroup group = new SimulatedGroup();
  private final Map<String, Transactions> clients = new HashMap<>();
  private final Map<String, Network> networks = new HashMap<>();
  private final CommitWatch watch = new CommitWatch(this, this::isPlainTable);

  TxWorld(long seed, String replay, String settings) {
    super(
        seed,
        SETTINGS
            .computeIfAbsent(
                settings,
                own -> SimSettings.defaults().withNodeConfig(SimulatedGroup.SETTINGS + USUAL + own))
            .withReplayHint(replay));
    onGroup = settings.contains(ON_GROUP);
    coordinator = site("coordinator", onGroup ? SimulatedGroup.MEMBERS : List.of("n1"));
    a = site("a", onGroup ? SimulatedGroup.MEMBERS : List.of("n2"));
    b = site("b", onGroup ? SimulatedGroup.MEMBERS : List.of("n3"));
    List<SimXaDatabase.Memory> memories = List.of(SimXaDatabase.Memory.values());
    ledgers = new Ledgers(this, memories.get(Math.floorMod(seed, memories.size())));
    List.of("n1", "n2", "n3", CLIENT).forEach(node -> addNode(node, this::start));
  }

  private boolean isPlainTable(Site site) {
    return !onGroup && (site.equals(a) || site.equals(b));
  }

  static Site site(String name, List<String> nodes) {
    return new Site(
        name, nodes.stream().map(node -> SimulatedNetwork.address(node, name)).toList());
  }

  private void start(ActorContext<?> root, SimNodeContext node) {
    SimulatedNetwork network = new SimulatedNetwork(node);
    TxSettings settings = TxSettings.of(root.getSystem().settings().config());
    Filtered filtered = new Filtered(network);
    Hints hints = other -> suspected.getOrDefault(node.nodeName(), Set.of()).contains(other);
    TxSetup setup =
        new TxSetup(
            settings,
            new SiteNetwork(filtered, filtered::send, hints),
            network,
            node.random(),
            coordinator);
    networks.put(node.nodeName(), network);
    clients.put(node.nodeName(), Transactions.connect(root.getSystem(), setup, bodyThreads, ""));
    setups.put(node.nodeName(), setup);
    ledgers.start(root, node.nodeName(), setup);
    if (onGroup) {
      group.start(root, node);
      sharding.start(root, node.nodeName(), setup, clients.get(node.nodeName()));
    }
    if (node.nodeName().equals(CLIENT)) {
      resource.working.clear();
      root.spawnAnonymous(ResourceManager.create(setup, outside, resource));
      return;
    }

    for (Site site : List.of(coordinator, a, b)) {
      Function<TxSetup, Behavior<SiteCommand>> actor =
          site.equals(coordinator)
              ? own ->
                  TransactionCoordinator.create(own, (from, to) -> note(atCoordinator, from, to))
              : own ->
                  TableParticipant.create(own, site, (from, to) -> note(atParticipants, from, to));
      if (onGroup) {
        ReplicatedSite.start(root.getSystem(), setup, site, actor);
      } else if (site.hosts().get(0).node().equals(node.nodeName())) {
        root.spawnAnonymous(actor.apply(setup));
      }
    }
  }

  private static void note(Set<List<String>> seen, Object from, Object to) {
    seen.add(List.of(from.getClass().getSimpleName(), to.getClass().getSimpleName()));
  }

  <T> CompletableFuture<T> client(String node, Function<Transactions, CompletionStage<T>> work) {
    return on(node, () -> work.apply(clients.get(node)));
  }

  /** Sends a message once more, as a network may. */
  void repeat(Sent sent) {
    if (sim.node(CLIENT).isUp()) {
      sim.node(CLIENT)
          .tell((Runnable) () -> sharding.send(networks.get(CLIENT), sent.to(), sent.message()));
    }
  }

  /** Each node hears of most crashes, keeps its view until the next call, and errs now and then. */
  void giveHints() {
    for (SimNode observer : sim.nodes()) {
      suspected.put(
          observer.name(),
          sim.nodes().stream()
              .filter(other -> !other.equals(observer))
              .filter(other -> sim.random().nextInt(8) < (other.isUp() ? 1 : 6))
              .map(SimNode::name)
              .collect(Collectors.toSet()));
    }
  }

  void awaitNothingInDoubt() {
    for (Site site : List.of(a, b, outside, coordinator)) {
      until(
          "nothing stays in doubt at " + site.name(),
          () -> client(CLIENT, all -> all.inDoubt(site)),
          List::isEmpty);
    }
  }

  @Override
  public void close() {
    try {
      super.close();
    } finally {
      bodyThreads.close();
    }
  }

  static String text(Optional<byte[]> value) {
    return value.map(bytes -> new String(bytes, StandardCharsets.UTF_8)).orElse("");
  }

  static byte[] bytes(Object text) {
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private final class Filtered implements ForwardingNetwork {
    private final SimulatedNetwork network;

    Filtered(SimulatedNetwork network) {
      this.network = network;
    }

    @Override
    public Network network() {
      return network;
    }

    @Override
    public void send(Address to, KryoMessage message) {
      watch.see((TxMessage) message);
      sharding.see((TxMessage) message);
      ledgers.see((TxMessage) message);
      if (carries.test(new Sent(network.world().nodeName(), to, (TxMessage) message))) {
        sharding.send(network, to, (TxMessage) message);
      }
    }
  }
}
