package dev.troupe.raft;

import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
  record Subject(
      Supplier<? extends StateMachine> machine,
      Function<String, SimWorkload> clients,
      Model<?> model) {}

  final RaftWorld world;
  private final List<WorkloadCall> calls = new ArrayList<>();
  private final List<Cancellable> clients = new ArrayList<>();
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
        return new WatchedMachine(
            subject.machine().get(),
            (number, index, reply) -> calls.get(number).appliedBy(node, index, reply));
      }

      @Override
      public RaftProperties properties() {
        return new RaftProperties() {
          @Override
          public void stopped(String member, String why) {
            stopped = Optional.of(why);
          }
        };
      }
    };
  }

  /** Clients are put on the nodes in turn. */
  void addClient(String name, Duration pace) {
    List<SimNode> nodes = List.copyOf(world.sim.nodes());
    Client client =
        new Client(name, nodes.get(clients.size() % nodes.size()), subject.clients().apply(name));
    clients.add(world.sim.events(name, pace, client::ask));
  }

  /** Lets the group settle, compares the members' states, and judges the replies. */
  RunReport finish() {
    clients.forEach(Cancellable::cancel);
    world.sim.runUntil(
        "every call has ended", () -> calls.stream().noneMatch(WorkloadCall::isUnderWay), PATIENCE);
    world.sim.runUntil("the group commits", () -> world.properties.committedIndex() > 0, PATIENCE);
    Exercised exercised = world.exercised();
    world.finish();
    History history = new History();
    calls.forEach(call -> call.addTo(history));
    Optional<String> violation = Linearizability.violation(history, subject.model());
    if (violation.isPresent()) {
      throw world.sim.failure("linearizability", violation.get());
    }
    int answered = (int) calls.stream().filter(WorkloadCall::isAnswered).count();
    return RunReport.of(world, calls.size(), answered, exercised);
  }

  @Override
  public void close() {
    world.close();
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
