package dev.troupe.tx;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.replicated.sim.SimulatedGroup;
import dev.troupe.testkit.sim.Shrinker;
import dev.troupe.testkit.sim.SimSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Runs an application's entities, bodies and timers on six simulated members, while nodes crash,
 * links fail, clocks jump and shards move. A seed decides the whole run. Immutable.
 *
 * @param <A> what the application makes at the start of a member
 */
public final class EntitySimulation<A> {
  /** The settings that the simulated members take from {@code application.conf}. */
  private static final List<String> TAKEN =
      List.of(
          "pekko.actor.serializers",
          "pekko.actor.serialization-bindings",
          "pekko.actor.serialization-identifiers",
          "pekko.serialization",
          "troupe.kryo",
          "troupe.tx.tables",
          "troupe.tx.dropped-fields",
          "troupe.tx.concurrency",
          "troupe.tx.deadlocks");

  private static final String OWN =
      SimulatedGroup.SETTINGS
          + TxWorld.USUAL
          + TxWorld.ON_GROUP
          + "troupe.tx { time-limit = 1s, vote-timeout = 500ms, poll-interval = 50ms }";

  record Call<A>(
      String name, boolean isAtomic, BiFunction<A, RandomGenerator, CompletionStage<?>> start) {}

  private final Function<ActorSystem<?>, A> application;
  private final List<Call<A>> calls;
  private final Map<String, Predicate<EntityStates>> invariants;
  private final Config config;

  private EntitySimulation(
      Function<ActorSystem<?>, A> application,
      List<Call<A>> calls,
      Map<String, Predicate<EntityStates>> invariants,
      Config config) {
    this.application = application;
    this.calls = calls;
    this.invariants = invariants;
    this.config = config;
  }

  /**
   * Takes the serializers and tables of {@code application.conf}.
   *
   * @param application runs at each start of each member. Of Troupe it may use {@link TxNode} and
   *     {@link ShardedEntities}.
   */
  public static <A> EntitySimulation<A> of(Function<ActorSystem<?>, A> application) {
    Config all = ConfigFactory.load();
    Config taken =
        TAKEN.stream().map(all::withOnlyPath).reduce(ConfigFactory.empty(), Config::withFallback);
    return new EntitySimulation<>(application, List.of(), Map.of(), taken);
  }

  /** With further settings for all members. */
  public EntitySimulation<A> withConfig(String hocon) {
    return new EntitySimulation<>(
        application, calls, invariants, ConfigFactory.parseString(hocon).withFallback(config));
  }

  /**
   * With something that clients do, and that must be serializable as a whole, however many
   * transactions it makes. It may fail. It takes all chance from the generator.
   */
  public EntitySimulation<A> operation(
      String name, BiFunction<A, RandomGenerator, CompletionStage<?>> start) {
    return with(new Call<>(name, true, start));
  }

  /** Likewise with one between whose transactions others may come. */
  public EntitySimulation<A> workflow(
      String name, BiFunction<A, RandomGenerator, CompletionStage<?>> start) {
    return with(new Call<>(name, false, start));
  }

  private EntitySimulation<A> with(Call<A> call) {
    return new EntitySimulation<>(
        application, Stream.concat(calls.stream(), Stream.of(call)).toList(), invariants, config);
  }

  /** With a rule that must hold after every commit. */
  public EntitySimulation<A> invariant(String name, Predicate<EntityStates> holds) {
    Map<String, Predicate<EntityStates>> all = new LinkedHashMap<>(invariants);
    all.merge(name, holds, Predicate::and);
    return new EntitySimulation<>(application, calls, all, config);
  }

  /**
   * Plays a seed.
   *
   * @return how often each operation has succeeded or failed, and other counts
   * @throws AssertionError with a shrunk run if a rule is broken; also if no operation succeeds
   */
  public SortedMap<String, Long> check(long seed) throws Exception {
    return check(seed, Shrinker.defaults());
  }

  SortedMap<String, Long> check(long seed, Shrinker shrinker) throws Exception {
    if (calls.isEmpty()) {
      throw new IllegalStateException("give the simulation an operation");
    }
    SimSettings settings =
        SimSettings.defaults().withNodeConfig(config.withFallback(ConfigFactory.parseString(OWN)));
    SortedMap<String, Long> counts = new TreeMap<>();
    List<Throwable> inVain = new ArrayList<>();
    shrinker.play(
        () -> {
          try (EntityRun<A> run = new EntityRun<>(seed, settings, application, calls, invariants)) {
            counts.putAll(run.play().byName());
            inVain.addAll(run.hasSucceeded() ? List.of() : run.failures.values());
          }
        });
    if (!inVain.isEmpty()) {
      throw new AssertionError("no operation has succeeded: " + inVain, inVain.get(0));
    }
    return counts;
  }
}
