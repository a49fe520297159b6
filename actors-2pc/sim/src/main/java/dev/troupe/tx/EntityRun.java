package dev.troupe.tx;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.net.Failures;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.testkit.sim.UsualFaults;
import dev.troupe.tx.EntitySimulation.Call;
import dev.troupe.tx.sim.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/** One seed of an {@link EntitySimulation}. Each calling member has one operation at a time. */
final class EntityRun<A> implements AutoCloseable {
  private static final Duration FAULTS = Duration.ofSeconds(8);
  private static final Duration BETWEEN_MOVES = Duration.ofMillis(400);

  /** {@code whole} is null if its transactions are judged one by one. */
  private record Running(Object incarnation, String name, OperationHistory.Operation whole) {}

  private final EntityWorld<A> world;
  private final List<Call<A>> calls;
  private final Map<String, Predicate<EntityStates>> invariants;
  private final OperationHistory history = new OperationHistory();
  private final Map<String, Running> running = new HashMap<>();

  /** By each transaction's random number. */
  private final Map<Long, Running> origins = new HashMap<>();

  /** The last failure of each kind of operation. */
  final Map<String, Throwable> failures = new TreeMap<>();

  private boolean hasSucceeded;
  private int begun;

  EntityRun(
      long seed,
      SimSettings settings,
      Function<ActorSystem<?>, A> application,
      List<Call<A>> calls,
      Map<String, Predicate<EntityStates>> invariants) {
    this.calls = calls;
    this.invariants = invariants;
    world = new EntityWorld<>(seed, settings, application, this::onEffect);
    world.watch.onBegin =
        (node, id) ->
            origins.putIfAbsent(
                id.random(),
                running.getOrDefault(node, new Running(node, "a call outside an operation", null)));
  }

  Counts play() {
    Sim sim = world.sim;
    Cancellable load = sim.events("operation", Duration.ofMillis(20), this::begin);
    sim.runFor(Duration.ofSeconds(2));
    Cancellable moves =
        sim.events("shards", BETWEEN_MOVES, () -> world.regions.disturb(BETWEEN_MOVES));
    UsualFaults faults = UsualFaults.begin(sim);
    sim.runFor(FAULTS);
    faults.stop();
    moves.cancel();
    sim.runFor(Duration.ofSeconds(2));
    load.cancel();
    sim.runUntil(
        "each operation ends",
        () -> EntityWorld.CLIENTS.stream().allMatch(this::isFree),
        World.LIMIT);
    new EntityChecks(world).run();
    history.violation().ifPresent(wrong -> sim.found("the operations are serializable", wrong));
    sim.runFor(Duration.ofMillis(200)); // a finding ends the run at the next step
    return world.counts();
  }

  private boolean isFree(String node) {
    Running now = running.get(node);
    return world.sim.node(node).isUp()
        && world.members.containsKey(node)
        && (now == null || !now.incarnation().equals(world.members.get(node)));
  }

  private void begin() {
    RandomGenerator random = new SplittableRandom(world.sim.random().nextLong());
    String node = EntityWorld.CLIENTS.get(random.nextInt(EntityWorld.CLIENTS.size()));
    Call<A> call = calls.get(random.nextInt(calls.size()));
    var unused =
        world.on(node, () -> isFree(node) ? begin(node, call, random) : completedFuture(null));
  }

  private CompletionStage<Boolean> begin(String node, Call<A> call, RandomGenerator random) {
    String name = call.name() + " " + ++begun;
    EntityWorld<A>.Member member = world.members.get(node);
    Running operation = new Running(member, name, call.isAtomic() ? history.begin(name) : null);
    running.put(node, operation);
    world.sim.trace(name + " begins at " + node);
    return completedFuture(member.application)
        .thenCompose(application -> call.start().apply(application, random).thenRun(() -> {}))
        .handle(
            (done, failure) -> {
              world.count(call.name() + (failure == null ? "" : ", failed"));
              if (failure == null) {
                hasSucceeded = true;
              } else {
                failures.put(call.name(), Failures.cause(failure));
              }

              return running.remove(node, operation);
            });
  }

  boolean hasSucceeded() {
    return hasSucceeded;
  }

  private void onEffect(EntityWatch.Effect effect) {
    Running origin = origins.get(effect.id().random());
    String name = effect.isOfTimer() ? "a timer" : origin == null ? "a transaction" : origin.name();
    boolean isAlone = effect.isOfTimer() || origin == null || origin.whole() == null;
    (isAlone ? history.begin(name) : origin.whole()).add(effect);
    if (effect.visits().stream().anyMatch(visit -> visit.writes)) {
      invariants.forEach((invariant, holds) -> check(invariant, holds, name));
    }
  }

  private void check(String invariant, Predicate<EntityStates> holds, String after) {
    EntityStates states = world.states();
    try {
      if (!holds.test(states)) {
        world.sim.found(invariant, "not after a commit of " + after + ": " + states);
      }
    } catch (RuntimeException | AssertionError e) {
      world.sim.found(invariant, "it throws " + e + " after a commit of " + after + ": " + states);
    }
  }

  @Override
  public void close() {
    world.close();
  }
}
