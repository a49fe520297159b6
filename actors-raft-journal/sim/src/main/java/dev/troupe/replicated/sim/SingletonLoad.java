package dev.troupe.replicated.sim;

import dev.troupe.replicated.Activation;
import dev.troupe.replicated.RaftSingleton;
import dev.troupe.replicated.ReplicatedGroup;
import dev.troupe.replicated.SingletonReply;
import dev.troupe.testkit.judge.CounterModel;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/** A persistent counter as a singleton, and its clients on all nodes. */
final class SingletonLoad {
  private static final String NAME = "counter";
  private static final String ON_ITS_OWN = "on its own";
  private static final String STALE = "stale";
  private static final Duration TIMEOUT = Duration.ofMillis(800);

  /** {@code token} is the highest of a run that had begun when the request was made. */
  private record Request(History.Operation operation, boolean adds, long token) {}

  private record Run(SimNode node, BooleanSupplier alive) {}

  private final GroupWorld world;
  private final History history = new History();
  private final List<Request> requests = new ArrayList<>();
  private final Set<Integer> delivered = new HashSet<>();
  private final Set<Integer> answered = new HashSet<>();
  private final Set<Integer> saidUndelivered = new TreeSet<>();
  private final NavigableSet<Long> tokens = new TreeSet<>(Set.of(0L));
  private final Set<Long> witnessed = new TreeSet<>();
  private final Map<Long, Run> running = new TreeMap<>();

  SingletonLoad(GroupWorld world) {
    this.world = world;
  }

  void host(SimNode node, ActorSystem<?> system) {
    RaftSingleton.<String>start(system, NAME, activation -> begin(node, activation));
  }

  private Behavior<String> begin(SimNode node, Activation activation) {
    long token = activation.token();
    world.count("runs of the singleton");
    world.require(tokens.add(token), "each run has a token of its own", "token " + token);
    world.require(!hosts().contains(node), "a node has one run at a time", node.name());
    running.put(token, new Run(node, GroupWorld.incarnationOf(node)));
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(ON_ITS_OWN, Duration.ofMillis(50));
          return Behaviors.setup(context -> parent(context, activation));
        });
  }

  /** A persistent actor that still waits for its recovery permit is not shown its own end. */
  private Behavior<String> parent(ActorContext<String> context, Activation activation) {
    long token = activation.token();
    ActorRef<String> witness = context.spawn(new Witness(token), "witness");
    ActorRef<String> stateWitness =
        context.spawn(RaftSingleton.fenced(new StateWitness(token)), "state-witness");
    ActorRef<String> counter = context.spawn(new Counter(token), NAME);
    context.watch(counter);
    return Behaviors.receive(String.class)
        .onAnyMessage(
            command -> {
              if (!command.equals(ON_ITS_OWN)) {
                counter.tell(command);
              } else if (token < tokens.last()) {
                actThoughReplaced(activation, List.of(witness, stateWitness));
              }
              return Behaviors.same();
            })
        .onSignal(Terminated.class, gone -> Behaviors.stopped())
        .onSignal(
            PostStop.class,
            stop -> {
              running.remove(token);
              return Behaviors.same();
            })
        .build();
  }

  private void actThoughReplaced(Activation activation, List<ActorRef<String>> witnesses) {
    world.count("acts of replaced runs");
    witnessed.add(activation.token());
    String what = "token " + activation.token() + " after " + tokens.last();
    witnesses.forEach(witness -> witness.tell(what));
    activation.whenConfirmed(() -> world.sim.found("a replaced run is not confirmed", what));
  }

  private List<SimNode> hosts() {
    return running.values().stream()
        .filter(run -> run.alive().getAsBoolean())
        .map(Run::node)
        .toList();
  }

  /** Adds one or reads, by the proxy of this node; returns the request's number. */
  int call(SimNode node) {
    int number = requests.size();
    boolean adds = world.sim.random().nextBoolean();
    Object input = adds ? new CounterModel.Add(1) : new CounterModel.Read();
    requests.add(
        new Request(history.invoke("c" + number, NAME, input, now()), adds, tokens.last()));
    world.count("calls");
    world.on(
        node,
        context ->
            RaftSingleton.<String>proxy(context.getSystem(), NAME)
                .tell(Integer.toString(number), TIMEOUT)
                .thenAccept(outcome -> onOutcome(number, outcome)));
    return number;
  }

  private void onOutcome(int number, SingletonReply<?> outcome) {
    if (outcome instanceof SingletonReply.NobodyActive) {
      world.count("times nobody was active");
      saidUndelivered.add(number);
    } else if (outcome instanceof SingletonReply.OutcomeUnknown) {
      world.count("unknown outcomes");
    }
  }

  /** In the quiet: each node is served, by the one run that is left. */
  void finish() {
    for (SimNode node : world.sim.nodes()) {
      List<Integer> asked = new ArrayList<>();
      world.until(
          "the singleton answers",
          () -> asked.add(call(node)),
          () -> asked.stream().anyMatch(answered::contains));
    }
    world.until(
        "one run is left, on the leader's node",
        () -> {},
        () -> hosts().size() == 1 && leads(hosts().get(0)));
    String stale = ReplicatedText.tagged(world, STALE);
    world.require(stale.isEmpty(), "the journal refuses an old token", stale);
    for (long token : witnessed) {
      String state = ReplicatedState.stored(world, "witness-" + token);
      world.require(state.isEmpty(), "the state store refuses an old token", state);
    }
    saidUndelivered.retainAll(delivered);
    world.require(
        saidUndelivered.isEmpty(),
        "'nobody is active' means no effect",
        "requests " + saidUndelivered);
    IntStream.range(0, requests.size())
        .filter(number -> !delivered.contains(number))
        .forEach(number -> requests.get(number).operation().failed(now()));
    Linearizability.violation(history, new CounterModel())
        .ifPresent(why -> world.sim.found("the singleton is linearizable", why));
  }

  private static boolean leads(SimNode node) {
    return ReplicatedGroup.get(node.system()).leadership().term() > 0;
  }

  private long now() {
    return world.sim.now().toNanos();
  }

  /** Has a persistence id of its own, so that only the token can keep its writes out. */
  private static final class Witness extends ReplicatedText {
    Witness(long token) {
      super("witness-" + token, false);
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of(STALE);
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, event) -> Effect().persist(event);
    }
  }

  /** The same with a durable state. */
  private static final class StateWitness extends ReplicatedState {
    StateWitness(long token) {
      super("witness-" + token);
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<String, String>
        commandHandler() {
      return (state, next) -> Effect().persist(next);
    }
  }

  private final class Counter extends ReplicatedText {
    private final long token;

    Counter(long token) {
      super(NAME, false);
      this.token = token;
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, command) -> onRequest(Integer.parseInt(command));
    }

    private Effect<String, String> onRequest(int number) {
      Request request = requests.get(number);
      world.require(
          delivered.add(number), "a message is delivered at most once", "request " + number);
      world.require(
          request.token() <= token,
          "a run that was replaced gets no new request",
          token + " after " + request.token());
      return (request.adds() ? Effect().persist("+") : Effect().none())
          .thenRun(
              (String state) -> {
                world.count("answers");
                answered.add(number);
                request.operation().ok((long) state.length(), now());
              });
    }
  }
}
