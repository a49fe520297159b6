package dev.troupe.raft;

import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.client.ClientBounds;
import dev.troupe.raft.client.ClientSetup;
import dev.troupe.raft.client.RaftClient;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.protocol.ClientCommand;
import dev.troupe.raft.protocol.RaftNetwork;
import dev.troupe.raft.setup.RaftSetup;
import dev.troupe.testkit.sim.Nemesis;
import dev.troupe.testkit.sim.NemesisPlan;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A simulated group with the default settings, whose nodes can be started on other folders. */
final class FolderWorld implements AutoCloseable {
  static final Duration LONG = Duration.ofSeconds(60);

  private static final String SHORT_LOG =
      "troupe.raft.snapshot { log-bytes = 4 KiB, keep-bytes = 1 KiB }\n";
  private static final NemesisPlan FAULTS =
      NemesisPlan.all().every(Duration.ofMillis(400), Duration.ofMillis(1_000)).atMostDown(1);

  final Sim sim;
  final FoundingJudge judge = new FoundingJudge(node -> node + folder(node));

  /** In an order that the seed has chosen. */
  final List<String> names = new ArrayList<>();

  /** The nodes that start with {@code trust-unknown-storage}. */
  final Set<String> trusting = new HashSet<>();

  /** False stands for the cluster version 6. */
  boolean hasGroupIds = true;

  private final Map<String, String> folders = new HashMap<>();
  private final Set<String> off = new HashSet<>();
  private int tokens;

  FolderWorld(long seed) {
    String config = SimulatedMember.SETTINGS + SHORT_LOG + RunConditions.settings(seed);
    sim = Sim.seeded(seed, SimSettings.defaults().withNodeConfig(config));
    int size = seed % 3 == 0 ? 5 : 3;
    for (int i = 1; i <= size; i++) {
      names.add(sim.random().nextInt(i), "n" + i);
    }
    names.forEach(name -> sim.node(name, this::root));
    sim.network().usual(RunConditions.LINKS);
    sim.always("empty folders never pass for the old data", judge::violation);
  }

  private String folder(String node) {
    return folders.getOrDefault(node, "first");
  }

  /** A folder that a node has not had yet is empty. */
  void startOn(String folder, Collection<String> nodes) {
    switchOff(nodes);
    sim.runFor(Duration.ofSeconds(3)); // no message of a process outlives a change of its folder
    nodes.forEach(node -> sim.node(node).crash());
    for (String node : nodes) {
      folders.put(node, folder);
      off.remove(node);
      sim.node(node).restart();
    }
  }

  /** No fault of the nemesis starts their members again. */
  void switchOff(Collection<String> nodes) {
    off.addAll(nodes);
    nodes.forEach(node -> sim.node(node).crash());
  }

  /** Writes under faults for a random time up to this one; returns the acknowledged tokens. */
  List<String> writeUnderFaults(int maxMillis) {
    Map<String, SimCall> calls = new HashMap<>();
    var load =
        sim.every(
            Duration.ofMillis(50),
            () -> {
              SimNode node = sim.anyNode();
              String token = "<" + ++tokens + ">";
              calls.put(token, submit(SimCall.append(sim, node, "k", token)));
            });
    Nemesis nemesis = sim.nemesis(FAULTS);
    sim.runFor(Duration.ofMillis(1 + sim.random().nextInt(maxMillis)));
    load.cancel();
    nemesis.stop();
    sim.heal();
    return calls.keySet().stream().filter(token -> calls.get(token).reply != null).toList();
  }

  private SimCall submit(SimCall call) {
    if (call.node.isUp()) {
      call.node.tell(new RaftClient.Submit(List.of(call)));
    }
    return call;
  }

  /** Waits until the node's client is served, and returns all tokens. */
  String read(String node) {
    SimCall[] last = {submit(SimCall.read(sim, sim.node(node), "k"))};
    sim.runUntil(
        node + " is served",
        () -> {
          if (last[0].failure != null) {
            last[0] = submit(SimCall.read(sim, sim.node(node), "k"));
          }
          return last[0].reply != null;
        },
        LONG);
    return last[0].reply;
  }

  /** Waits until all members have one log that knows their storages, and one id or none. */
  void awaitOneGroup() {
    sim.runFor(Duration.ofMillis(200));
    Map<String, RaftState> all = judge.states;
    sim.runUntil(
        "all members are one group",
        () ->
            all.size() == names.size()
                && all.values().stream().allMatch(this::isSettled)
                && all.values().stream()
                        .map(it -> List.of(it.groupId(), it.term(), it.log().lastIndex()))
                        .distinct()
                        .count()
                    == 1,
        LONG);
    read(names.get(0));
    sim.runFor(Duration.ofMillis(200));
  }

  private boolean isSettled(RaftState state) {
    return state.configurationIndex() > 0
        && (state.groupId() != Entry.NO_GROUP_ID) == hasGroupIds
        && names.stream().allMatch(it -> state.knows(it, judge.states.get(it).storage()));
  }

  private Behavior<?> root(SimNodeContext node) {
    return off.contains(node.nodeName())
        ? Behaviors.ignore()
        : Behaviors.setup(context -> memberAndClient(context, node));
  }

  /** The group's name is in no message, and so stands for the folder. */
  private Behavior<Object> memberAndClient(ActorContext<Object> context, SimNodeContext node) {
    String name = node.nodeName();
    String trust = "troupe.raft.membership.trust-unknown-storage = " + trusting.contains(name);
    RaftSettings settings =
        RaftSettings.of(
            ConfigFactory.parseString(trust).withFallback(context.getSystem().settings().config()));
    RaftNetwork network =
        RaftWorld.network(
            node,
            new WorldParts() {
              @Override
              public boolean hasGroupIds() {
                return hasGroupIds;
              }
            });
    RaftClock clock = RaftWorld.clock(node);
    ClientBounds bounds = new ClientBounds(settings.client());
    ClientSetup ofClient =
        new ClientSetup("g", name, settings, clock, node.random(), network, bounds);
    ActorRef<ClientCommand> client = context.spawn(RaftClient.create(ofClient), "client");
    RaftSetup setup =
        new RaftSetup(
            folder(name),
            name,
            RaftWorld.voters(names.toArray(String[]::new)),
            settings,
            clock,
            node.random(),
            network,
            new SimSnapshots(node.files(), folder(name) + "."),
            AppendStore::new,
            client,
            judge);
    node.network().register("member", context.spawn(Raft.supervised(setup, settings), "member"));
    node.network().register("client", client);
    return Behaviors.receive(Object.class)
        .onMessage(
            RaftClient.Submit.class,
            submit -> {
              submit.calls().forEach(bounds::enter);
              client.tell(submit);
              return Behaviors.same();
            })
        .build();
  }

  @Override
  public void close() {
    sim.close();
  }
}
