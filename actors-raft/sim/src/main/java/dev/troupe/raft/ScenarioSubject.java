package dev.troupe.raft;

import dev.troupe.raft.typed.BehaviorScenario;
import dev.troupe.raft.typed.SimulatedScenario;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.Sim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts a {@link BehaviorScenario} into a {@link WorkloadRun}. */
final class ScenarioSubject implements WorkloadRun.Subject {
  private final Sim sim;
  private final SimulatedScenario scenario;
  private final Optional<RollingUpgrade> upgrade;
  private final WorkloadRun run;
  private final WatchedSpeculation.Shared shared;

  ScenarioSubject(WorkloadRun run, BehaviorScenario<?> tested) {
    this.run = run;
    this.sim = run.world.sim;
    this.shared =
        new WatchedSpeculation.Shared(new ArrayList<>(), new HashMap<>(), new TimerWatch(sim));
    this.scenario = new SimulatedScenario(sim, tested);
    run.world.losesDisks = !scenario.upgrades();
    this.upgrade =
        scenario.upgrades()
            ? Optional.of(new RollingUpgrade(sim, run.divergences()))
            : Optional.empty();
  }

  @Override
  public StateMachine machine(String node, WatchedMachine.Watcher watcher) {
    return new WatchedSpeculation(
        sim, scenario, versionOf(node), shared, watcher, firing -> run.addFiring(node, firing));
  }

  @Override
  public SimWorkload workload(String client, String node) {
    return random -> scenario.request(versionOf(node), random);
  }

  private int versionOf(String node) {
    return upgrade.map(it -> it.versionOf(node)).orElse(0);
  }

  /** Without one, {@link WatchedSpeculation} still checks the states. */
  @Override
  public Optional<Model<?>> model() {
    return scenario.model();
  }

  @Override
  public Object inputOf(int call, Object request) {
    Long time = shared.times().get(call);
    return time == null ? request : scenario.stamped(request, time);
  }

  @Override
  public Optional<TimerWatch> timers() {
    return Optional.of(shared.timers());
  }

  @Override
  public boolean speculates() {
    return true;
  }

  @Override
  public Optional<RollingUpgrade> upgrade() {
    return upgrade;
  }

  @Override
  public void judge(List<Map.Entry<Object, Object>> outputs) {
    scenario.judge(outputs);
  }

  @Override
  public void close() {
    scenario.close();
  }
}
