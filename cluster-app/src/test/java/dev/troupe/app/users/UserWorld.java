package dev.troupe.app.users;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.users.UserChange.Kind;
import dev.troupe.app.users.UserProtocol.ChangeUsers;
import dev.troupe.app.users.UserProtocol.ListUsers;
import dev.troupe.net.users.User;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.SimulatedMember;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftRef;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.Fault;
import dev.troupe.testkit.sim.Nemesis;
import dev.troupe.testkit.sim.NemesisPlan;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Three voters and a node without a vote, under racing changes, faults and lost disks. Users named
 * {@code kept...} are never removed, so each list must have those of all earlier ones.
 */
final class UserWorld {
  private static final List<String> VOTERS = List.of("n1", "n2", "n3");
  private static final List<String> NODES = List.of("n1", "n2", "n3", "w1");
  private static final String KEPT = "kept";
  private static final String CONTESTED = "ann";
  private static final String LIST = "list";
  private static final SimSettings SETTINGS =
      SimSettings.defaults().withNodeConfig(SimulatedMember.SETTINGS);
  private static final NemesisPlan FAULTS =
      NemesisPlan.all()
          .only(
              Fault.CRASH,
              Fault.PAUSE,
              Fault.PARTITION,
              Fault.ONE_WAY_CUT,
              Fault.CLOG,
              Fault.LOSS,
              Fault.REORDER,
              Fault.SLOW_DISK,
              Fault.FULL_DISK);

  /**
   * The state is whether the contested user exists, and a change answers whether it was allowed.
   */
  private static final Model<Boolean> MODEL =
      Model.of(
          false,
          Object.class,
          (exists, call) -> {
            boolean adds = call.equals(Kind.ADD);
            return call.equals(LIST)
                ? new Model.Step<>(exists, exists)
                : new Model.Step<>(adds, adds != exists);
          });

  private final Sim sim;
  private final History history = new History();
  private final Map<String, Host> hosts = new TreeMap<>();

  /** By node, the kept users that it has confirmed, or that are older than its disk. */
  private final Map<String, Set<String>> due = new TreeMap<>();

  private final Set<String> acknowledged = new TreeSet<>();

  /** The nodes whose disks are from a release without users. */
  private final Set<String> upgraded = new TreeSet<>();

  private int calls;
  private int removals;

  private UserWorld(Sim sim, boolean isUpgrade) {
    this.sim = sim;
    if (isUpgrade) {
      upgraded.addAll(NODES);
    }
    for (String node : NODES) {
      due.put(node, new TreeSet<>());
      sim.node(node, world -> Behaviors.setup(context -> new Host(world, context).start()));
    }
  }

  static void play(long seed) {
    try (Sim sim = Sim.seeded(seed, SETTINGS)) {
      UserWorld world = new UserWorld(sim, seed % 2 == 0);
      world.idleWithoutUsers();
      world.addFirstUser();
      world.raceUnderFaults();
      world.restartAlone();
    }
  }

  /** The list at the ports of a node that starts for the first time, and reaches no other. */
  static Optional<UserList> firstStartAlone(String node, boolean isUpgrade) {
    try (Sim sim = Sim.seeded(1, SETTINGS)) {
      UserWorld world = new UserWorld(sim, isUpgrade);
      sim.nodes().stream().filter(it -> !it.name().equals(node)).forEach(SimNode::crash);
      sim.runFor(ofSeconds(3));
      return world.hosts.get(node).shown;
    }
  }

  private void idleWithoutUsers() {
    sim.runFor(ofSeconds(3));
    long messages = sim.network().delivered();
    sim.node("n1").crash();
    sim.node("n1").restart();
    sim.runFor(ofSeconds(1));
    assertThat(refusal(change("n1", Kind.REMOVE, CONTESTED))).isEqualTo("no user ann");
    assertThat(refusal(change("n1", Kind.ADD, CONTESTED, "n4 does not answer")))
        .contains("n4 does not answer; nothing was changed");
    sim.runFor(ofSeconds(5));
    assertThat(sim.network().delivered()).as("messages without users").isEqualTo(messages);
    hosts.values().forEach(host -> assertThat(host.shown).contains(UserList.NONE));
  }

  private String refusal(CompletableFuture<?> result) {
    return sim.await(result.handle((done, failure) -> failure.getMessage()), ofSeconds(1));
  }

  private void addFirstUser() {
    SimNode absent = sim.anyNode();
    sim.schedule(ofMillis(sim.random().nextInt(3000)), absent::crash);
    var adding = sim.every(ofSeconds(1), this::addKept);
    sim.runFor(ofSeconds(14));
    absent.restart();
    sim.runUntil("the first user is added", () -> !acknowledged.isEmpty(), ofSeconds(30));
    adding.cancel();
    sim.runFor(ofSeconds(3));
  }

  private void raceUnderFaults() {
    Nemesis nemesis = sim.nemesis(FAULTS);
    var adding = sim.events("add", ofMillis(400), this::addKept);
    var racing = sim.events("race", ofMillis(700), () -> VOTERS.forEach(this::race));
    for (String node : List.of("w1", anyVoter())) {
      sim.schedule(ofMillis(sim.random().nextInt(15_000)), () -> wipe(node));
    }
    sim.runFor(ofSeconds(20));
    adding.cancel();
    racing.cancel();
    nemesis.stop();
    sim.runFor(ofSeconds(15));

    CompletableFuture<UserList> last = new CompletableFuture<>();
    sim.node("n1").tell(new ListUsers(last));
    List<User> users = sim.await(last, ofSeconds(10)).users();
    assertThat(kept(users)).containsAll(acknowledged);
    Withdrawals recorded = last.join().withdrawals();
    assertThat(recorded.complete()).isTrue();
    assertThat(recorded.of(CONTESTED).entries()).hasSizeGreaterThanOrEqualTo(removals);
    hosts.forEach(
        (node, host) ->
            assertThat(host.shown.map(UserList::users))
                .as("the last list of " + node)
                .contains(users));
    Linearizability.check(history, MODEL);
  }

  private void restartAlone() {
    SimNode survivor = sim.anyNode();
    Optional<UserList> before = hosts.get(survivor.name()).shown;
    sim.nodes().forEach(SimNode::crash);
    survivor.restart();
    sim.runFor(ofSeconds(1));
    assertThat(hosts.get(survivor.name()).shown).as("logins without a majority").isEqualTo(before);
  }

  private void wipe(String node) {
    upgraded.remove(node);
    sim.node(node).replaceDisk();
    due.get(node).addAll(acknowledged);
    sim.node(node).restart();
  }

  private void addKept() {
    String name = KEPT + ++calls;
    var unused = change(anyVoter(), Kind.ADD, name).thenAccept(it -> onAdded(name, it.missing()));
  }

  private void onAdded(String name, List<String> missing) {
    acknowledged.add(name);
    for (String node : NODES) {
      if (missing.stream().noneMatch(why -> why.startsWith(node))) {
        due.get(node).add(name);
        hosts.get(node).check();
      }
    }
  }

  private void race(String voter) {
    if (!sim.node(voter).isUp()) {
      return;
    }
    Object call = List.<Object>of(Kind.ADD, Kind.REMOVE, LIST).get(sim.random().nextInt(3));
    History.Operation operation =
        history.invoke("c" + ++calls, CONTESTED, call, sim.now().toNanos());
    CompletableFuture<Boolean> answer =
        call instanceof Kind kind
            ? change(voter, kind, CONTESTED).thenApply(done -> true)
            : exists(voter);
    var unused =
        answer.whenComplete(
            (result, failure) -> {
              if (failure == null || failure.getCause() instanceof IllegalStateException) {
                removals += failure == null && call.equals(Kind.REMOVE) ? 1 : 0;
                operation.ok(failure == null && result, sim.now().toNanos());
              } else if (!failure.getMessage().contains("may still take effect")) {
                operation.failed(sim.now().toNanos());
              }
            });
  }

  private CompletableFuture<Boolean> exists(String voter) {
    CompletableFuture<UserList> result = new CompletableFuture<>();
    sim.node(voter).tell(new ListUsers(result));
    return result.thenApply(
        all -> all.users().stream().anyMatch(it -> it.name().equals(CONTESTED)));
  }

  private CompletableFuture<ClusterUsers.Changed> change(
      String voter, Kind kind, String name, String... missing) {
    CompletableFuture<ClusterUsers.Changed> result = new CompletableFuture<>();
    User user = new User(name, false, List.of(), List.of(), List.of());
    ClusterUsers.Nodes all = new ClusterUsers.Nodes(addresses(NODES), List.of(missing));
    if (sim.node(voter).isUp()) {
      sim.node(voter).tell(new ChangeUsers(new UserChange(kind, List.of(user)), all, result));
    }
    return result;
  }

  private String anyVoter() {
    return VOTERS.get(sim.random().nextInt(VOTERS.size()));
  }

  private static SortedMap<String, String> addresses(List<String> nodes) {
    SortedMap<String, String> addresses = new TreeMap<>();
    nodes.forEach(node -> addresses.put(node, node));
    return addresses;
  }

  private static List<String> kept(List<User> users) {
    return users.stream().map(User::name).filter(name -> name.startsWith(KEPT)).toList();
  }

  /** One life of a node, which checks each list that its ports get. */
  private final class Host implements UserHost {
    private final SimNodeContext world;
    private final ActorContext<Object> context;
    private final boolean startedAfterFirstUser = !acknowledged.isEmpty();
    private final Set<String> seen = new TreeSet<>();
    private Optional<UserList> shown = Optional.empty();

    Host(SimNodeContext world, ActorContext<Object> context) {
      this.world = world;
      this.context = context;
    }

    Behavior<Object> start() {
      UserSetup setup =
          new UserSetup(
              this,
              (node, message) -> world.network().send(node, "users", message),
              this::show,
              world.random(),
              UserList.BLANK,
              false,
              "troupe.testkit.sim.journal",
              "troupe.testkit.sim.snapshot-store");
      ActorRef<UserProtocol> actor = context.spawn(UserDiscovery.create(setup), "users");
      context.watch(actor);
      world.network().register("users", actor);
      hosts.put(self(), this);
      return Behaviors.receiveMessage(
          request -> {
            actor.tell((UserProtocol) request);
            return Behaviors.same();
          });
    }

    private void show(Optional<UserList> list) {
      shown = list;
      check();
    }

    void check() {
      if (shown.isEmpty()) {
        return;
      }
      List<String> kept = kept(shown.get().users());
      if (shown.get().open() && startedAfterFirstUser) {
        sim.found("a node that starts after the first user demands a login", self());
      } else if (!kept.containsAll(seen)) {
        sim.found("a node's list never goes back", self() + " has " + kept + " after " + seen);
      } else if (!kept.containsAll(due.get(self()))) {
        sim.found("a confirmed change holds", self() + " has " + kept + " of " + due.get(self()));
      }
      seen.addAll(kept);
    }

    @Override
    public String self() {
      return world.nodeName();
    }

    @Override
    public boolean votes() {
      return VOTERS.contains(self());
    }

    @Override
    public boolean mayHaveBeenLeftOut() {
      return !votes();
    }

    @Override
    public boolean predatesUsers() {
      return upgraded.contains(self());
    }

    @Override
    public SortedSet<String> voters() {
      return new TreeSet<>(VOTERS);
    }

    @Override
    public SortedSet<String> peers() {
      return new TreeSet<>(NODES);
    }

    @Override
    public boolean areAllFounders(Set<String> nodes) {
      return votes() && nodes.containsAll(VOTERS);
    }

    @Override
    public Set<String> mayBeRunning() {
      return voters();
    }

    @Override
    public CompletableFuture<RaftRef> startMember(RaftBehavior<?> behavior) {
      ActorSystem<?> system = context.getSystem();
      GroupSpec spec =
          new GroupSpec("users", self(), addresses(VOTERS), behavior.stateMachine(system));
      return CompletableFuture.completedFuture(
          behavior.connect(system, SimulatedMember.start(context, world, spec)));
    }
  }
}
