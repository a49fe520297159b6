package dev.troupe.raft.typed;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import dev.troupe.raft.SimRequest;
import dev.troupe.raft.SpeculativeMachine;
import dev.troupe.raft.typed.BehaviorScenario.Answered;
import dev.troupe.raft.typed.RaftRequestException.Outcome;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.Sim;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/** The versions of a {@link BehaviorScenario} in one simulated run; the first is number 0. */
@InternalApi
public final class SimulatedScenario implements AutoCloseable {
  private static final List<String> SERIALIZER_SETTINGS =
      List.of(
          "pekko.actor.serializers",
          "pekko.actor.serialization-bindings",
          "pekko.actor.serialization-identifiers",
          "pekko.actor.allow-java-serialization",
          "pekko.actor.warn-about-java-serializer-usage",
          "pekko.serialization",
          "troupe.kryo");

  private final Sim sim;
  private final List<SimulatedBehavior<?>> versions = new ArrayList<>();
  private final List<Config> settings = new ArrayList<>();
  private final Optional<ActorSystem> nextSerializers;

  /** Uses the serializers of the first node, which must be up. */
  public SimulatedScenario(Sim sim, BehaviorScenario<?> scenario) {
    this.sim = sim;
    ActorSystem node = sim.nodes().iterator().next().system().classicSystem();
    settings.add(settingsOf("", node.settings().config()));
    scenario.upgrade.ifPresent(
        it -> settings.add(settingsOf(it.config(), node.settings().config())));
    nextSerializers =
        scenario
            .upgrade
            .map(BehaviorScenario.Upgrade::config)
            .filter(hocon -> !hocon.isBlank())
            .map(hocon -> serializers(settings.get(1)));
    ComparingCodec first = new ComparingCodec(sim, new PekkoCodec(node));
    ComparingCodec next =
        nextSerializers.map(it -> new ComparingCodec(sim, new PekkoCodec(it))).orElse(first);
    versions.add(new SimulatedBehavior<>(sim, scenario, first));
    scenario.upgrade.ifPresent(
        it -> versions.add(new SimulatedBehavior<>(sim, it.scenario(), next)));
  }

  private static Config settingsOf(String hocon, Config ofNodes) {
    Config config = ConfigFactory.parseString("pekko { daemonic = on, loglevel = OFF }\n" + hocon);
    for (String path : SERIALIZER_SETTINGS) {
      config = config.withFallback(ofNodes.withOnlyPath(path));
    }
    return config;
  }

  /** Pekko's serializers take their settings from an ActorSystem. This one runs no actors. */
  static ActorSystem serializers(Config config) {
    // On a busy machine Pekko's five seconds would end the second JVM's check before it begins.
    Config patient = ConfigFactory.parseString("pekko.logger-startup-timeout = 5 minutes");
    return ActorSystem.create(
        "serializers",
        patient
            .withFallback(config)
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve());
  }

  public boolean upgrades() {
    return versions.size() > 1;
  }

  /** Two versions are no single model, and a query's time is in no history. */
  public Optional<Model<?>> model() {
    return upgrades() || versions.get(0).hasTimedQueries()
        ? Optional.empty()
        : Optional.of(versions.get(0));
  }

  /** The model's input for a command that has run at this log time. */
  public Object stamped(Object command, long timeMillis) {
    return upgrades() ? command : versions.get(0).stamped(command, timeMillis);
  }

  /** The command of the timer that the machine fires next. */
  public SimRequest nextFiring(int version, SpeculativeMachine machine) {
    return versions.get(version).firing(((TypedMachine<?>) machine).timers().first());
  }

  /** Checks the entry that the machine has made of that command. */
  public void onFiring(int version, SimRequest request, byte[] entry) {
    if (!Tagged.is(Tagged.TIMER, entry) || Firing.of(entry).wasRejected()) {
      versions.get(version).onRejectedFiring(request.input());
    }
  }

  /** The log time at which the machine's last timer is due. */
  public long lastDeadline(SpeculativeMachine machine) {
    return ((TypedMachine<?>) machine).timers().lastDue();
  }

  public SpeculativeMachine machine(int version) {
    return versions.get(version).machine();
  }

  public SimRequest request(int version, RandomGenerator random) {
    return versions.get(version).request(random);
  }

  /** The machine's state as the last version reads it, so that versions can be compared. */
  public Object stateOf(int version, SpeculativeMachine machine) {
    Object state = ((TypedMachine<?>) machine).state();
    if (version == versions.size() - 1 || nextSerializers.isEmpty()) {
      return state;
    }
    try {
      return versions.get(1).codec().read(versions.get(0).codec().write(state));
    } catch (IllegalArgumentException e) {
      sim.found("the next version cannot read the state", e.getMessage());
      return state;
    }
  }

  /** Runs the scenario's checks on all requests with their outputs. */
  public void judge(List<Map.Entry<Object, Object>> outputs) {
    List<Answered> history =
        outputs.stream()
            .filter(call -> !(call.getValue() instanceof Outcome))
            .map(call -> new Answered((RaftRequest<?>) call.getKey(), call.getValue()))
            .toList();
    versions.forEach(version -> version.judge(history));
    for (int version = 0; version < versions.size(); version++) {
      String serializers = settings.get(version).root().render(ConfigRenderOptions.concise());
      versions.get(version).compareWithOtherJvm(serializers);
    }
  }

  @Override
  public void close() {
    nextSerializers.ifPresent(ActorSystem::terminate);
  }
}
