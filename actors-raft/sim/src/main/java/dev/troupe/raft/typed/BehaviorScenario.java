package dev.troupe.raft.typed;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Describes the test of a {@link RaftBehavior} for {@link dev.troupe.raft.StateMachineSimulation}:
 * its requests, what must hold, and the version that replaces it. Instances are immutable.
 *
 * @param <S> the state's type
 */
public final class BehaviorScenario<S> {
  /** A request that was executed, and its reply. */
  public record Answered(RaftRequest<?> request, Object reply) {}

  record Check<T>(String name, Predicate<T> holds) {}

  record Upgrade(BehaviorScenario<?> scenario, String config) {}

  final RaftBehavior<S> behavior;
  final Function<RandomGenerator, ? extends RaftRequest<?>> requests;
  final List<Check<S>> invariants;
  final List<Check<List<Answered>>> histories;
  final List<Class<?>> mayAlwaysThrow;
  final Optional<Upgrade> upgrade;

  private BehaviorScenario(
      RaftBehavior<S> behavior,
      Function<RandomGenerator, ? extends RaftRequest<?>> requests,
      List<Check<S>> invariants,
      List<Check<List<Answered>>> histories,
      List<Class<?>> mayAlwaysThrow,
      Optional<Upgrade> upgrade) {
    this.behavior = behavior;
    this.requests = requests;
    this.invariants = invariants;
    this.histories = histories;
    this.mayAlwaysThrow = mayAlwaysThrow;
    this.upgrade = upgrade;
  }

  /**
   * Begins a scenario without checks of its own.
   *
   * @param requests draws a client's next command or query from the generator alone
   */
  public static <S> BehaviorScenario<S> of(
      RaftBehavior<S> behavior, Function<RandomGenerator, ? extends RaftRequest<?>> requests) {
    return new BehaviorScenario<>(
        behavior, requests, List.of(), List.of(), List.of(), Optional.empty());
  }

  /** Returns a copy that fails at the first state for which this is false. */
  public BehaviorScenario<S> invariant(String name, Predicate<S> holds) {
    List<Check<S>> more = plus(invariants, new Check<>(name, holds));
    return new BehaviorScenario<>(behavior, requests, more, histories, mayAlwaysThrow, upgrade);
  }

  /**
   * Returns a copy that judges all answered requests at the end of a run. Commands come in the
   * order of their execution, those of timers too, and rejected requests are left out.
   */
  public BehaviorScenario<S> history(String name, Predicate<List<Answered>> holds) {
    List<Check<List<Answered>>> more = plus(histories, new Check<>(name, holds));
    return new BehaviorScenario<>(behavior, requests, invariants, more, mayAlwaysThrow, upgrade);
  }

  /** As {@link #history}, for the replies to one class of requests. */
  @SuppressWarnings("unchecked") // a request's type names its reply's
  public <R> BehaviorScenario<S> replies(
      String name, Class<? extends RaftRequest<R>> type, Predicate<List<R>> holds) {
    return history(
        name,
        all ->
            holds.test(
                all.stream()
                    .filter(answered -> type.isInstance(answered.request()))
                    .map(answered -> (R) answered.reply())
                    .toList()));
  }

  /**
   * Returns a copy in which this handler may throw each time, or for a timer, without failing the
   * run.
   */
  public BehaviorScenario<S> mayAlwaysThrow(Class<? extends RaftRequest<?>> type) {
    List<Class<?>> more = plus(mayAlwaysThrow, type);
    return new BehaviorScenario<>(behavior, requests, invariants, histories, more, upgrade);
  }

  /**
   * Returns a copy whose members are restarted with the next version during the faults, one by one,
   * in order or by a crash. A run fails if a member serves another state than the acknowledged one,
   * or if the next version cannot take over.
   */
  public BehaviorScenario<S> upgradeTo(BehaviorScenario<?> next) {
    return upgradeTo(next, "");
  }

  /** As {@link #upgradeTo(BehaviorScenario)}, with the next version's settings of serializers. */
  public BehaviorScenario<S> upgradeTo(BehaviorScenario<?> next, String hocon) {
    if (next.upgrade.isPresent() || !next.behavior.group().equals(behavior.group())) {
      throw new IllegalArgumentException("the next version has the same name, and is the last one");
    }
    return new BehaviorScenario<>(
        behavior,
        requests,
        invariants,
        histories,
        mayAlwaysThrow,
        Optional.of(new Upgrade(next, hocon)));
  }

  private static <T> List<T> plus(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }
}
