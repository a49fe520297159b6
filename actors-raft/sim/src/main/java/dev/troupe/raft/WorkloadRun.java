package dev.troupe.raft;

import dev.troupe.raft.client.RaftClient;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.log.RaftState;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;

/** One run of a {@link StateMachineSimulation}: the group, its clients and their calls. */
final class WorkloadRun implements AutoCloseable {

  /** A few dozen commands fill this log, so that short runs reach capture and restore. */
  private static final String SHORT_LOG =
      "troupe.raft.snapshot { log-bytes = 2 KiB, keep-bytes = 256 }\n";

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** The application's parts under test. */
  interface Subject {
    StateMachine machine(String node, WatchedMachine.Watcher watcher);

    SimWorkload workload(String client, String node);

    Optional<Model<?>> model();

    default boolean speculates() {
      return false;
    }

    default Optional<RollingUpgrade> upgrade() {
      return Optional.empty();
    }

    default Optional<TimerWatch> timers() {
      return Optional.empty();
    }

    /** The model's input for the call of this number. */
    default Object inputOf(int call, Object request) {
      return request;
    }

    /** Gets each request's input with its output, in the order in which they took effect. */
    default void judge(List<Map.Entry<Object, Object>> outputs) {}

    default void close() {}
  }

  /** A state machine of the byte API. */
  record PlainSubject(
      Supplier<? extends StateMachine> maker, Function<String, SimWorkload> clients, Model<?> rules)
      implements Subject {
    @Override
    public StateMachine machine(String node, WatchedMachine.Watcher watcher) {
      return new WatchedMachine(maker.get(), watcher);
    }

    @Override
    public SimWorkload workload(String client, String node) {
      return clients.apply(client);
    }

    @Override
    public Optional<Model<?>> model() {
      return Optional.of(rules);
    }
  }

  final RaftWorld world;
  private final List<WorkloadCall> calls = new ArrayList<>();
  private final List<Cancellable> clients = new ArrayList<>();
  private final SortedMap<String, String> divergences = new TreeMap<>();
  private Optional<String> stopped = Optional.empty();
  private Subject subject;

  WorkloadRun(long seed, int members, String config) {
    world = new RaftWorld(seed, members, parts(RunConditions.settings(seed) + SHORT_LOG + config));
    world.sim.network().usual(RunConditions.LINKS);
    world.sim.always("no member stops", () -> stopped);
  }

  /** Called before the first step, once the nodes and their serializers exist. */
  void begin(Subject tested) {
    subject = tested;
  }

  private WorldParts parts(String config) {
    return new WorldParts() {
      @Override
      public String settings() {
        return config;
      }

      @Override
      public StateMachine stateMachine(String node) {
        return subject.machine(
            node, (number, index, reply) -> calls.get(number).appliedBy(node, index, reply));
      }

      @Override
      public Supplier<StateMachine> maker(String node) {
        SpeculativeMachine.Maker speculative = () -> stateMachine(node);
        return subject.speculates() ? speculative : () -> stateMachine(node);
      }

      @Override
      public RaftProperties properties() {
        return new RaftProperties() {
          @Override
          public void stopped(String member, String why) {
            stopped = Optional.of(why);
          }

          @Override
          public void diverged(String member, String why) {
            divergences.put(member, why);
            if (subject.upgrade().isEmpty()) {
              stopped(member, why);
            }
          }

          @Override
          public void recovered(String member, RaftState state) {
            divergences.remove(member);
            super.recovered(member, state);
          }

          @Override
          public void recorded(String member, RaftEvent event, RaftState state) {
            if (event instanceof RaftEvent.SnapshotInstalled) {
              divergences.remove(member);
            }
            super.recorded(member, event, state);
          }

          @Override
          boolean comparesSnapshots() {
            return subject.upgrade().isEmpty();
          }
        };
      }
    };
  }

  /** A view of why members do not serve just now. */
  Collection<String> divergences() {
    return divergences.values();
  }

  /** Clients are put on the nodes in turn. */
  void addClient(String name, Duration pace) {
    List<SimNode> nodes = List.copyOf(world.sim.nodes());
    SimNode node = nodes.get(clients.size() % nodes.size());
    Client client = new Client(name, node, subject.workload(name, node.name()));
    clients.add(world.sim.events(name, pace, client::ask));
  }

  /** Enters the command of a timer, for which no client waits, and returns its number. */
  int addFiring(String node, SimRequest request) {
    calls.add(
        new WorkloadCall(
            world.sim, WorkloadCall.TIMER, world.sim.node(node), calls.size(), request));
    return calls.size() - 1;
  }

  /** Lets the group settle, compares the members' states, and judges the replies. */
  RunReport finish() {
    clients.forEach(Cancellable::cancel);
    world.sim.runUntil(
        "every call has ended", new AllEnded<>(calls, call -> !call.isUnderWay()), PATIENCE);
    subject.timers().ifPresent(TimerWatch::skipToLastTimer);
    subject.upgrade().ifPresent(RollingUpgrade::awaitTakeover);
    world.sim.runUntil("the group commits", () -> world.properties.committedIndex() > 0, PATIENCE);
    subject.timers().ifPresent(TimerWatch::awaitFirings);
    Exercised exercised = world.exercised();
    world.finish();
    History history = new History();
    calls.forEach(call -> call.addTo(history, subject::inputOf));
    Optional<String> violation =
        subject.model().flatMap(model -> Linearizability.violation(history, model));
    if (violation.isPresent()) {
      throw world.sim.failure("linearizability", violation.get());
    }
    subject.judge(WorkloadCall.outputs(calls));
    int answered = (int) calls.stream().filter(WorkloadCall::isAnswered).count();
    int asked = (int) calls.stream().filter(call -> !call.isFiring()).count();
    return RunReport.of(world, asked, answered, exercised);
  }

  @Override
  public void close() {
    world.close();
    if (subject != null) {
      subject.close();
    }
  }

  private final class Client {
    private final String name;
    private final SimNode node;
    private final SimWorkload workload;
    private WorkloadCall last;

    Client(String name, SimNode node, SimWorkload workload) {
      this.name = name;
      this.node = node;
      this.workload = workload;
    }

    void ask() {
      if (!node.isUp() || (last != null && last.isUnderWay())) {
        world.sim.trace(name + " waits");
        return;
      }
      if (last != null) {
        last.passReplyTo(workload);
      }
      SimRequest request = workload.next(world.sim.random());
      world.sim.trace(request.kind() + " " + request.input() + " at " + node.name());
      last = new WorkloadCall(world.sim, name, node, calls.size(), request);
      calls.add(last);
      node.tell(new RaftClient.Submit(List.of(last)));
    }
  }
}
