package dev.troupe.vmft;

import com.typesafe.config.ConfigFactory;
import dev.troupe.net.Address;
import dev.troupe.net.sim.FilteredNetwork;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.net.sim.WatchedNetwork;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.testkit.sim.SimWorld;
import dev.troupe.vmft.GuestStatus.Endpoint;
import dev.troupe.vmft.arbiter.Arbiter;
import dev.troupe.vmft.gateway.Gateway;
import dev.troupe.vmft.gateway.Ports;
import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.machine.Loader;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Program;
import dev.troupe.vmft.node.NodeGuests;
import dev.troupe.vmft.protocol.GatewayInput;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Host;
import dev.troupe.vmft.protocol.VmMessage;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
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
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The arbiter on the node m, and one guest, the built-in counter, on n1 to n3. */
final class VmWorld extends SimWorld {
  static final String ARBITER = "m";
  static final List<String> HOSTS = List.of("n1", "n2", "n3");
  static final String GUEST = "counter";
  static final String MACHINES = "vm-machines";
  static final Duration LIMIT = Duration.ofSeconds(20);

  /** Short times, so that faults outlast them. */
  private static final String SMALL =
      """
      troupe.vm { failure-timeout = 300ms, hash-every = 200ms, max-lag = 100ms, call-timeout = 20s }
      troupe.vm { checkpoint-every = 500ms, gateway.timeout = 60s }
      vm-machines = ${pekko.actor.default-dispatcher} { simulated-delay-min = 20us, simulated-delay-max = 3ms }
      """;

  private static final Map<String, SimSettings> SETTINGS = new ConcurrentHashMap<>();
  private static final byte[] FILE = WasmLoader.counter();

  /** Compiled once for all runs. */
  private static final Program PROGRAM = WasmLoader.of(ConfigFactory.load()).load(FILE);

  /** A message between two nodes. */
  record Sent(String from, String to, boolean isToGateway, VmMessage message) {}

  final Invariants invariants = new Invariants(this);
  final Judge judge = new Judge(this);

  /** Sees each message; one for which it says false is lost. */
  Predicate<Sent> carries = sent -> true;

  /** The guest crashes at an input for which this says true. */
  Predicate<Input> crashesGuestAt = input -> false;

  /** The nodes that refuse to compile the program. */
  final Set<String> tooSmall = new HashSet<>();

  private final Map<String, NodeGuests> guests = new HashMap<>();
  private final Map<String, ActorRef<GatewayInput>> gateways = new HashMap<>();

  private final List<WatchedMachine> machines = new ArrayList<>();
  private final Map<String, Integer> orderlyStops = new HashMap<>();
  private final Set<String> leaving = new HashSet<>();

  VmWorld(long seed, String replay, String settings) {
    super(
        seed,
        SETTINGS
            .computeIfAbsent(SMALL + settings, SimSettings.defaults()::withNodeConfig)
            .withReplayHint(replay));
    addNode(ARBITER, this::start);
    HOSTS.forEach(name -> addNode(name, this::start));
  }

  private void start(ActorContext<?> root, SimNodeContext node) {
    String name = node.nodeName();
    SimulatedNetwork network = new SimulatedNetwork(node);
    var system = root.getSystem();
    Host host =
        new Host(
            name,
            node.random().nextLong(1, Long.MAX_VALUE),
            VmSettings.of(system.settings().config()),
            new WatchedNetwork(
                new FilteredNetwork(network, leftToCarry -> false),
                (to, message) -> carry(network, to, (VmMessage) message)),
            network,
            (delay, ring) ->
                system.scheduler().scheduleOnce(delay, ring, system.executionContext())::cancel,
            node.random(),
            system.dispatchers().lookup(DispatcherSelector.fromConfig(MACHINES)),
            any -> true,
            () -> Optional.of(ARBITER));
    invariants.onStart(name, host.incarnation());
    leaving.remove(name);

    guests.put(name, new NodeGuests(host, root::spawn));
    if (name.equals(ARBITER)) {
      root.spawn(Arbiter.create(host, any -> false), Host.ARBITER);
    } else {
      try {
        guests
            .get(name)
            .hostGuests(new SimFolder(node.files()), loader(name), ports(name), () -> HOSTS);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    root.getChildren().forEach(root::watch); // else the next crash would hide an actor's end
  }

  private Loader loader(String node) {
    return new Loader() {
      @Override
      public void check(byte[] file) {
        require(Arrays.equals(file, FILE), "a program arrives whole", node);
      }

      @Override
      public Program load(byte[] file) {
        check(file);
        if (tooSmall.contains(node)) {
          throw new IllegalArgumentException("no room");
        }
        return (arguments, environment) -> {
          WatchedMachine machine =
              new WatchedMachine(
                  PROGRAM.boot(arguments, environment),
                  node,
                  sim.node(node).lives(),
                  input -> crashesGuestAt.test(input));
          machines.add(machine);
          return machine;
        };
      }
    };
  }

  private Ports ports(String node) {
    return (spec, gateway) -> {
      String incarnation = incarnation(node);
      gateways.put(incarnation, gateway);
      gateway.tell(new Gateway.Listening(new Endpoint(node, node, spec.port(), "")));
      return () -> gateways.remove(incarnation, gateway);
    };
  }

  private String incarnation(String node) {
    return node + " " + sim.node(node).lives();
  }

  private void carry(SimulatedNetwork network, Address to, VmMessage message) {
    if (Sim.isUnwinding()) {
      return;
    }
    boolean isToGateway = to.actor().startsWith("vm-gateway");
    Sent sent = new Sent(network.world().nodeName(), to.node(), isToGateway, message);
    invariants.see(sent);
    if (carries.test(sent)) {
      network.send(to, message);
    }
  }

  /** Starts the guest, and runs until it has a backup. */
  void runGuest() {
    call("n1", it -> it.run(GuestSpec.of(GUEST, 80), FILE));
    awaitProtected();
  }

  /** As the arbiter has last sent it. */
  Guest guest() {
    return invariants.guest();
  }

  String primary() {
    return guest().pair().primary().node();
  }

  String backup() {
    return guest().pair().backup().orElseThrow().node();
  }

  /** The node without a copy. */
  String third() {
    return HOSTS.stream()
        .filter(node -> guest().copies().stream().noneMatch(copy -> copy.node().equals(node)))
        .findFirst()
        .orElseThrow();
  }

  /** The open port of a node that is up. */
  Optional<ActorRef<GatewayInput>> gateway(String node) {
    return Optional.ofNullable(gateways.get(incarnation(node)))
        .filter(open -> sim.node(node).isUp());
  }

  /** Begins a call as a task of the node. If that is down or crashes, there is never a result. */
  <T> CompletableFuture<T> on(String node, Function<NodeGuests, CompletionStage<T>> call) {
    return on(node, () -> call.apply(guests.get(node)));
  }

  <T> T call(String node, Function<NodeGuests, CompletionStage<T>> call) {
    return sim.await(on(node, call), LIMIT);
  }

  GuestStatus status() {
    return call(ARBITER, it -> it.status(GUEST));
  }

  void awaitProtected() {
    sim.runUntil("the guest gets a backup", invariants::isProtected, LIMIT);
  }

  /** The node writes its checkpoints, ends, and comes back after a while. */
  void stopInOrder(String node, Duration away) {
    SimNode it = sim.node(node);
    if (!it.isUp() || !leaving.add(node)) {
      return;
    }
    int incarnation = it.lives();
    Runnable end =
        () -> {
          if (it.isUp() && it.lives() == incarnation) {
            orderlyStops.merge(node, 1, Integer::sum);
            it.crash();
            restartAfter(node, away);
          }
        };
    var unused = on(node, NodeGuests::leave).thenRun(() -> sim.schedule(Duration.ZERO, end));
  }

  void restartAfter(String node, Duration away) {
    sim.schedule(
        away,
        () -> {
          if (!sim.node(node).isUp()) {
            sim.node(node).restart();
          }
        });
  }

  boolean isLeaving(String node) {
    return leaving.contains(node);
  }

  /** How often the node has ended without its checkpoints. */
  int crashes(String node) {
    SimNode it = sim.node(node);
    return it.lives() - (it.isUp() ? 1 : 0) - orderlyStops.getOrDefault(node, 0);
  }

  private List<WatchedMachine> live(String node) {
    int incarnation = sim.node(node).lives();
    return machines.stream().filter(machine -> machine.isLiveOn(node, incarnation)).toList();
  }

  int liveMachines(String node) {
    return live(node).size();
  }

  /** The system calls that the node's machine has made. */
  long position(String node) {
    return live(node).get(0).position();
  }

  /** Changes a byte that the guest never uses, so that only a hash can tell. */
  void corruptBackup() {
    Machine machine = live(backup()).get(0);
    int last = machine.pages() - 1;
    byte[] page = new byte[Machine.PAGE_BYTES];
    machine.page(last).get(page);
    page[page.length - 1]++;
    machine.writePage(last, page);
    invariants.excuse(guest().pair().backup().orElseThrow());
  }

  @Override
  public void close() {
    super.close();
    machines.forEach(Machine::halt);
  }
}
