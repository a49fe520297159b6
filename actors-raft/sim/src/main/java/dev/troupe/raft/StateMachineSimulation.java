package dev.troupe.raft;

import dev.troupe.raft.WorkloadRun.Subject;
import dev.troupe.raft.typed.BehaviorScenario;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftRequest;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.Nemesis;
import dev.troupe.testkit.sim.NemesisPlan;
import dev.troupe.testkit.sim.Shrinker;
import dev.troupe.testkit.sim.Simulation;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Tests an application's {@link StateMachine} in a simulated Raft group, under the faults of {@link
 * RaftSimulation}. A run fails if the state machine throws, if two members differ in a reply or in
 * the bytes of a snapshot, or if the replies are not linearizable by the application's {@link
 * Model}.
 *
 * <p>Instances are immutable. A run takes place on the caller's thread.
 */
public final class StateMachineSimulation implements Simulation<RunReport> {

  private static final RunSettings USUAL =
      new RunSettings(3, 3, 100, Duration.ofSeconds(8), Duration.ofSeconds(3));

  private final Function<WorkloadRun, Subject> subject;
  private final RunSettings settings;
  private final BiConsumer<RaftWorld, Duration> faults;
  private final String config;
  private final Optional<Consumer<String>> trace;

  private StateMachineSimulation(
      Function<WorkloadRun, Subject> subject,
      RunSettings settings,
      BiConsumer<RaftWorld, Duration> faults,
      String config,
      Optional<Consumer<String>> trace) {
    this.subject = subject;
    this.settings = settings;
    this.faults = faults;
    this.config = config;
    this.trace = trace;
  }

  /**
   * Three members and three clients; 8 virtual seconds with faults, then 3 without.
   *
   * @param machine makes an empty state machine, at each start of a member
   * @param clients makes the workload of the client with this name, anew for each run
   * @param model gives the right replies for one key
   */
  public static StateMachineSimulation of(
      Supplier<? extends StateMachine> machine,
      Function<String, SimWorkload> clients,
      Model<?> model) {
    return usual(run -> new WorkloadRun.PlainSubject(machine, clients, model));
  }

  /**
   * The same for a typed behavior, which is its own model. A run also fails if a handler is not
   * deterministic, changes its state in place or always throws, or if a value does not survive its
   * serializer. States, requests and replies need {@code equals} and {@code hashCode}.
   *
   * @param requests draws a client's next command or query from the generator alone
   */
  public static StateMachineSimulation of(
      RaftBehavior<?> behavior, Function<RandomGenerator, ? extends RaftRequest<?>> requests) {
    return of(BehaviorScenario.of(behavior, requests));
  }

  /** As {@link #of(RaftBehavior, Function)}, with the scenario's checks and its next version. */
  public static StateMachineSimulation of(BehaviorScenario<?> scenario) {
    return usual(run -> new ScenarioSubject(run, scenario));
  }

  private static StateMachineSimulation usual(Function<WorkloadRun, Subject> subject) {
    return new StateMachineSimulation(
        subject, USUAL, RunConditions::playFaults, "", Optional.empty());
  }

  /** The same with other numbers of members, clients, calls and seconds. */
  public StateMachineSimulation withSettings(RunSettings other) {
    return new StateMachineSimulation(subject, other, faults, config, trace);
  }

  /** The same with only these faults. The links still lose, double and reorder some messages. */
  public StateMachineSimulation withFaults(NemesisPlan plan) {
    BiConsumer<RaftWorld, Duration> planned =
        (world, time) -> {
          Nemesis nemesis = world.sim.nemesis(plan);
          world.sim.runFor(time);
          nemesis.stop();
        };
    return new StateMachineSimulation(subject, settings, planned, config, trace);
  }

  /** The same with settings for all nodes, such as {@code troupe.raft.read.lease = on}. */
  public StateMachineSimulation withConfig(String hocon) {
    return new StateMachineSimulation(subject, settings, faults, hocon, trace);
  }

  @Override
  public StateMachineSimulation tracedTo(Consumer<String> listener) {
    return new StateMachineSimulation(subject, settings, faults, config, Optional.of(listener));
  }

  /**
   * Plays a run, and shrinks it if it fails, within the bounds of {@code
   * troupe.testkit.sim.shrink}.
   *
   * @throws AssertionError with the requests and faults that suffice, and the command that replays
   *     them
   */
  public RunReport check(long seed) throws Exception {
    Shrinker bounds = Shrinker.defaults();
    return runAndShrink(seed, bounds.maxRuns(), bounds.maxTime(), () -> {});
  }

  @Override
  public RunReport run(long seed) {
    try (WorkloadRun run = new WorkloadRun(seed, settings.members(), config)) {
      Subject tested = subject.apply(run);
      run.begin(tested);
      trace.ifPresent(run.world.sim::traceTo);
      for (int i = 1; i <= settings.clients(); i++) {
        String name = "client" + i;
        run.addClient(name, settings.pace());
      }
      Runnable playFaults = () -> faults.accept(run.world, settings.faults());
      tested.upgrade().ifPresentOrElse(it -> it.during(settings.faults(), playFaults), playFaults);
      tested.timers().ifPresent(TimerWatch::skipToLastTimer);
      run.world.sim.runFor(settings.quiet());
      return run.finish();
    }
  }
}
