package dev.troupe.raft.typed;

import dev.troupe.raft.SimRequest;
import dev.troupe.raft.SpeculativeMachine;
import dev.troupe.raft.typed.RaftBehavior.Handler;
import dev.troupe.raft.typed.RaftRequestException.Outcome;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.Sim;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a behavior's handlers in one simulated run, and uses them as the model for its replies.
 */
final class SimulatedBehavior<S> implements Model<S> {
  private static final Logger LOG = LoggerFactory.getLogger(SimulatedBehavior.class);

  /** With fewer tries, a command may have found no fitting state by chance. */
  private static final int THROWS_THAT_FAIL = 10;

  private record Input(Object state, Object request) {}

  private final Sim sim;
  private final BehaviorScenario<S> scenario;
  private final RaftBehavior<S> behavior;
  private final ComparingCodec codec;
  private final Requests requests;
  private final Map<Input, Step<S>> firstResults = new HashMap<>();
  private final Set<Class<?>> succeeded = new HashSet<>();
  private final Map<Class<?>, Integer> thrown = new HashMap<>();
  private final Map<Class<?>, Throwable> lastThrown = new HashMap<>();

  SimulatedBehavior(Sim sim, BehaviorScenario<S> scenario, ComparingCodec codec) {
    this.sim = sim;
    this.scenario = scenario;
    this.behavior = scenario.behavior;
    this.codec = codec;
    this.requests = new Requests(behavior, codec);
  }

  ComparingCodec codec() {
    return codec;
  }

  SpeculativeMachine machine() {
    List<Handler<S>> handlers = behavior.handlers().stream().map(this::checked).toList();
    return new TypedMachine<>(
        new RaftBehavior<>(behavior.name(), behavior.firstState(), handlers),
        codec,
        codec.writeChecked(behavior.firstState()));
  }

  /** Draws a request, and encodes it as a node does. */
  SimRequest request(RandomGenerator random) {
    RaftRequest<?> request = scenario.requests.apply(random);
    byte[] payload = requests.encode(request);
    return new SimRequest(
        Requests.kindOf(payload), behavior.name(), request, payload, this::output);
  }

  @Override
  public S initial() {
    return behavior.firstState();
  }

  @Override
  public Step<S> apply(S state, Object request) {
    try {
      RaftEffect<S, ?> effect = behavior.handlerOf(request).function().apply(state, request);
      return new Step<>(effect.state(), effect.reply());
    } catch (Exception | AssertionError | StackOverflowError e) {
      lastThrown.put(behavior.handlerOf(request).type(), e);
      return new Step<>(state, Outcome.REJECTED);
    }
  }

  @Override
  public boolean isQuery(Object request) {
    return !behavior.handlerOf(request).isCommand();
  }

  private Object output(byte[] reply) {
    try {
      return requests.decode(reply);
    } catch (RaftRequestException e) {
      return e.outcome();
    }
  }

  private Handler<S> checked(Handler<S> handler) {
    return new Handler<>(
        handler.type(),
        handler.isCommand(),
        (state, request) -> {
          S before = codec.copy(state);
          Step<S> result = apply(state, request);
          if (!before.equals(state)) {
            sim.found(
                "immutable state",
                "the handler of %s changed %s in place".formatted(request, before));
          }
          // First, because a value without equals would look like a handler that is not
          // deterministic.
          codec.check(result.next());
          boolean threw = Outcome.REJECTED.equals(result.output());
          if (!threw) {
            codec.check(result.output());
          }
          Input input = new Input(before, request);
          compare(input, result);
          compare(input, apply(before, request)); // only one member runs a query
          checkInvariants(before, "before " + request);
          checkInvariants(result.next(), "after " + request);
          if (threw) {
            thrown.merge(handler.type(), 1, Integer::sum);
            // The JVM drops the messages of frequent exceptions, which must not count as a
            // difference.
            throw new IllegalStateException("rejected " + request);
          }
          succeeded.add(handler.type());
          return RaftEffect.of(result.next(), result.output());
        });
  }

  private void checkInvariants(S state, String when) {
    for (var invariant : scenario.invariants) {
      failureOf(invariant, state)
          .ifPresent(why -> sim.found(invariant.name(), "%s %s in %s".formatted(why, when, state)));
    }
  }

  /** A check may also throw, as an assertion does. */
  private static <T> Optional<String> failureOf(BehaviorScenario.Check<T> check, T value) {
    try {
      return check.holds().test(value) ? Optional.empty() : Optional.of("does not hold");
    } catch (RuntimeException | AssertionError e) {
      return Optional.of("throws " + e);
    }
  }

  void judge(List<BehaviorScenario.Answered> history) {
    for (Handler<S> handler : behavior.handlers()) {
      if (!succeeded.contains(handler.type())
          && !scenario.mayAlwaysThrow.contains(handler.type())) {
        neverSucceeded(handler, thrown.getOrDefault(handler.type(), 0));
      }
    }
    for (var check : scenario.histories) {
      Optional<String> failure = failureOf(check, history);
      if (failure.isPresent()) {
        throw sim.failure(check.name(), failure.get() + " for " + history);
      }
    }
  }

  private void neverSucceeded(Handler<S> handler, int tries) {
    String what =
        tries == 0
            ? handler.name() + " never ran"
            : "%s never succeeded: its handler threw %s times, last %s"
                .formatted(handler.name(), tries, lastThrown.get(handler.type()));
    if (tries >= THROWS_THAT_FAIL) {
      throw sim.failure("every kind of request succeeds", what);
    }
    if (handler.isCommand()) {
      LOG.warn("seed {}: {}", sim.seed(), what);
    }
  }

  private void compare(Input input, Step<S> result) {
    Step<S> first = firstResults.computeIfAbsent(input, unseen -> result);
    if (!first.equals(result)) {
      sim.found(
          "deterministic handlers",
          "the handler of %s is not deterministic: in the state %s it gave %s, and then %s"
              .formatted(input.request(), input.state(), first, result));
    }
  }
}
