package dev.troupe.aurora.volume;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.aurora.volume.Volume.State;
import dev.troupe.aurora.volume.VolumeMessage.ToStorage;
import dev.troupe.aurora.volume.VolumeStatus.GroupStatus;
import dev.troupe.aurora.volume.VolumeStatus.SegmentStatus;
import dev.troupe.aurora.volume.manager.Manager;
import dev.troupe.aurora.volume.storage.Store;
import dev.troupe.net.Address;
import dev.troupe.net.sim.FilteredNetwork;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.net.sim.WatchedNetwork;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.JournalStalls;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.testkit.sim.SimWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The manager on the node m, and the nodes n1, n2 and so on, which take three zones in turn. */
final class VolumeWorld extends SimWorld {
  static final String MANAGER = "m";
  static final Duration LIMIT = Duration.ofSeconds(60);
  static final int ZONES = 3;

  /** Short times, so that faults outlast them; small sizes, so that all limits are met. */
  private static final String SMALL =
      """
      troupe.aurora.volume {
        groups = 2, range-bytes = 8 KiB, journal-plugin = ""
        writer-timeout = 500ms, replace-after = 1500ms, call-timeout = 2s
        batch-bytes = 600, cache-bytes = 32 KiB, max-redo-bytes = 24 KiB
        merge-bytes = 4 KiB, merge-every = 500ms, scrub-every = 700ms
      }
      # As the real journal has it. Else the segments of one node would lock each other out for 30 s.
      troupe.testkit.sim.journal.circuit-breaker.max-failures = 1000
      """;

  private static final Map<String, SimSettings> SETTINGS = new ConcurrentHashMap<>();

  /** A message between two nodes. */
  record Sent(String from, String to, VolumeMessage message) {
    /** Without the envelope of a segment's message. */
    Object content() {
      return message instanceof ToStorage envelope ? envelope.request() : message;
    }
  }

  final Invariants invariants;
  final List<String> nodes = new ArrayList<>();

  /** Sees each message; one for which it says false is lost. */
  Predicate<Sent> carries = sent -> true;

  /** How long a message waits before it leaves. */
  Function<Sent, Duration> waits = sent -> Duration.ZERO;

  private final Map<String, SimStore> stores = new HashMap<>();
  private final Map<String, VolumeNode> running = new HashMap<>();
  private final List<VolumeNode> incarnations = new ArrayList<>();
  private VolumeAdmin admin;

  /**
   * @param settings keys of {@code troupe.aurora.volume} in place of the small ones
   */
  VolumeWorld(long seed, String replay, int count, String settings) {
    super(seed, simulated(settings).withReplayHint(replay));
    invariants = new Invariants(sim, this::count);
    addNode(MANAGER, this::start);
    for (int i = 0; i < count; i++) {
      addNode();
    }
  }

  private static SimSettings simulated(String settings) {
    String all = SMALL + JournalStalls.SMALL_STASH + "troupe.aurora.volume {" + settings + "}";
    return SETTINGS.computeIfAbsent(all, SimSettings.defaults()::withNodeConfig);
  }

  String addNode() {
    String name = "n" + (nodes.size() + 1);
    nodes.add(name);
    stores.put(name, new SimStore());
    addNode(name, this::start);
    return name;
  }

  private void start(ActorContext<?> root, SimNodeContext node) {
    String name = node.nodeName();
    Config zone = ConfigFactory.parseMap(Map.of("troupe.aurora.volume.zone", zoneOf(name)));
    SimulatedNetwork network = new SimulatedNetwork(node);
    Host host =
        new Host(
            name,
            VolumeSettings.of(zone.withFallback(root.getSystem().settings().config())),
            new WatchedNetwork(
                new FilteredNetwork(network, leftToCarry -> false),
                (to, message) -> carry(network, to, (VolumeMessage) message)),
            network,
            node.random(),
            any -> true,
            () -> Optional.of(MANAGER));
    if (name.equals(MANAGER)) {
      root.spawn(Manager.create(host), Host.MANAGER);
      admin = new AdminClient(host, root::spawn);
    } else {
      Supplier<Store> store = () -> stores.get(name).open(node, () -> onStorageFailed(name));
      running.put(name, new VolumeNode(host, store, root::spawn));
      incarnations.add(running.get(name));
    }
    root.getChildren().forEach(root::watch); // else a crash would hide an end
  }

  String zoneOf(String node) {
    return "z" + Math.floorMod(nodes.indexOf(node), ZONES);
  }

  List<String> zoneWith(String node) {
    return nodes.stream().filter(other -> zoneOf(other).equals(zoneOf(node))).toList();
  }

  /** A node's segments start again after any exception, which would hide a bug. */
  private void onStorageFailed(String node) {
    count("storage nodes that a disk has stopped");
    invariants.require(hasHadDiskFault(node), "segments fail only with their disk", node);
  }

  private void carry(SimulatedNetwork network, Address to, VolumeMessage message) {
    if (Sim.isUnwinding()) {
      return;
    }
    invariants.see(message);
    Sent sent = new Sent(network.world().nodeName(), to.node(), message);
    if (carries.test(sent)) {
      Duration wait = waits.apply(sent);
      if (wait.isZero()) {
        network.send(to, message);
      } else {
        sim.schedule(wait, () -> network.send(to, message));
      }
    }
  }

  Configuration configuration() {
    return invariants.configuration();
  }

  String writer() {
    return configuration().writer();
  }

  /** Of the node's last incarnation. */
  State stateOf(String node) {
    return running.containsKey(node) ? running.get(node).volume().role().state() : State.ATTACHING;
  }

  SimStore store(String node) {
    return stores.get(node);
  }

  /** The node comes back without its pages, and with or without its journal. */
  void loseStore(String node, boolean journalToo) {
    sim.node(node).crash();
    stores.put(node, new SimStore());
    if (journalToo) {
      sim.node(node).replaceDisk();
    }
    sim.node(node).restart();
  }

  /** Begins a call as a task of the node. If that is down or crashes, there is never a result. */
  <T> CompletableFuture<T> on(String node, Function<Volume, CompletionStage<T>> call) {
    return on(node, () -> call.apply(running.get(node).volume()));
  }

  <T> CompletableFuture<T> order(Function<VolumeAdmin, CompletionStage<T>> call) {
    return on(MANAGER, () -> call.apply(admin));
  }

  /** Runs until the manager's status is a wanted one. */
  VolumeStatus awaitStatus(String rule, Predicate<VolumeStatus> wanted) {
    List<VolumeStatus> found = new ArrayList<>();
    AtomicReference<VolumeStatus> last = new AtomicReference<>();
    Cancellable asking =
        sim.every(
            Duration.ofMillis(100),
            () -> {
              var unused =
                  order(VolumeAdmin::status)
                      .thenAccept(
                          now -> {
                            last.set(now);
                            Optional.of(now).filter(wanted).ifPresent(found::add);
                          });
            });
    Duration end = sim.now().plus(LIMIT);
    sim.runUntil(() -> !found.isEmpty() || sim.now().compareTo(end) > 0, LIMIT.multipliedBy(2));
    asking.cancel();
    if (found.isEmpty()) {
      throw sim.failure(rule, last.get() + " " + configuration());
    }
    return found.get(0);
  }

  /** Until each node that is up follows or writes, and the segments are where they belong. */
  VolumeStatus awaitSettled() {

    return awaitStatus(
        "the volume becomes whole",
        now -> now.settled() && nodes.stream().allMatch(node -> playsItsPart(now, node)));
  }

  private boolean playsItsPart(VolumeStatus status, String node) {
    if (node.equals(status.writer())) {
      return sim.node(node).isUp() && stateOf(node) == State.OPEN;
    }
    boolean listed = status.replicas().stream().anyMatch(replica -> replica.node().equals(node));
    return sim.node(node).isUp() ? listed && stateOf(node) == State.FOLLOWING : !listed;
  }

  /** Until each segment has merged the whole log into intact pages, and no other is on a disk. */
  void awaitMerged() {
    awaitStatus(
        "each segment merges the log, and removed ones leave nothing",
        now -> now.settled() && nodes.stream().allMatch(node -> isMerged(now, node)));
  }

  private boolean isMerged(VolumeStatus status, String node) {
    Set<Long> own = new TreeSet<>();
    for (GroupStatus group : status.groups()) {
      for (SegmentStatus segment : group.segments()) {
        if (segment.node().equals(node)) {
          own.add(segment.id());
          if (segment.redoBytes() > 0 || !hasAllPages(node, group.number(), segment.id())) {
            return false;
          }
        }
      }
    }
    return !sim.node(node).isUp() || store(node).segments().equals(own);
  }

  private boolean hasAllPages(String node, int group, long segment) {
    return invariants.writtenPages().stream()
        .filter(page -> configuration().layout().groupOf(page) == group)
        .map(page -> store(node).page(segment, page))
        .allMatch(
            stored ->
                stored.isIntact()
                    && Arrays.equals(
                        stored.imageWith(List.of()),
                        invariants.page(stored.page(), Long.MAX_VALUE)));
  }

  /** Over all incarnations of all nodes. */
  long sum(ToLongFunction<VolumeCounters> counter) {
    return incarnations.stream().map(VolumeNode::counters).mapToLong(counter).sum();
  }

  @Override
  public Counts counts() {
    return super.counts()
        .with("commits", sum(VolumeCounters::commits))
        .with("fetched pages", sum(VolumeCounters::pageFetches))
        .with("gossiped records", sum(VolumeCounters::gossipedRecords))
        .with("repaired pages", sum(VolumeCounters::repairedPages))
        .with("damaged pages", sum(VolumeCounters::damagedPages));
  }
}
