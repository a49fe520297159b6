package dev.troupe.raft.typed;

import dev.troupe.raft.SimRequest;
import dev.troupe.raft.SpeculativeMachine;
import dev.troupe.raft.typed.RaftBehavior.Handler;
import dev.troupe.raft.typed.RaftRequestException.Outcome;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.Sim;
import java.time.Instant;
import java.util.ArrayList;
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

  /** The model's input for a command, whose handler may ask for the time. */
  record Stamped(Object request, long timeMillis) {
    @Override
    public String toString() {
      return request + " at " + Instant.ofEpochMilli(timeMillis);
    }
  }

  private record Input(Object state, Object request, long timeMillis) {}

  /** A handler's effect in a form that has {@code equals}. */
  private record Result<S>(Step<S> step, List<RaftEffect.TimerOrder> timers) {
    @Override
    public String toString() {
      return timers.isEmpty() ? step.toString() : step + " with " + timers;
    }
  }

  private final Sim sim;
  private final BehaviorScenario<S> scenario;
  private final RaftBehavior<S> behavior;
  private final ComparingCodec codec;
  private final Requests requests;
  private final Map<Input, Result<S>> firstResults = new HashMap<>();
  private final Set<Class<?>> succeeded = new HashSet<>();
  private final Map<Class<?>, Integer> thrown = new HashMap<>();
  private final Map<Class<?>, Throwable> lastThrown = new HashMap<>();
  private final List<Replay.Step> steps = new ArrayList<>();
  private long lastTime;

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
        behavior.firstBytes(codec));
  }

  /** Draws a request, and encodes it as a node does. */
  SimRequest request(RandomGenerator random) {
    RaftRequest<?> request = scenario.requests.apply(random);
    return simulated(request, requests.encode(request));
  }

  /** A timer's command, which nobody has drawn. */
  SimRequest firing(Timers.Timer timer) {
    return simulated(codec.read(Tagged.body(timer.command())), timer.command());
  }

  /** Nobody would learn of it but from the log. */
  void onRejectedFiring(Object command) {
    Class<?> type = behavior.handlerOf(command).type();
    if (!scenario.mayAlwaysThrow.contains(type)) {
      sim.found(
          "a timer's command succeeds",
          "%s was rejected; its handler's last failure: %s"
              .formatted(command, lastThrown.get(type)));
    }
  }

  /** Their time is no part of a history. */
  boolean hasTimedQueries() {
    return behavior.handlers().stream().anyMatch(it -> it.isTimed() && !it.isCommand());
  }

  Object stamped(Object request, long timeMillis) {
    return behavior.handlerOf(request).isTimed() ? new Stamped(request, timeMillis) : request;
  }

  void compareWithOtherJvm(String serializers) {
    Optional<String> violation = ReplayCheck.violation(behavior, codec.real(), serializers, steps);
    if (violation.isPresent()) {
      throw sim.failure("deterministic handlers", violation.get());
    }
  }

  private SimRequest simulated(Object request, byte[] payload) {
    steps.add(new Replay.Step(payload, lastTime));
    return new SimRequest(
        Requests.kindOf(payload), behavior.name(), request, payload, this::output);
  }

  @Override
  @SuppressWarnings("unchecked") // the bytes are written from an S
  public S initial() {
    return (S) codec.read(behavior.firstBytes(codec)); // as each member gets it
  }

  @Override
  public Step<S> apply(S state, Object input) {
    return stepOf(
        state,
        input instanceof Stamped stamped
            ? run(state, stamped.request(), stamped.timeMillis())
            : run(state, input, 0));
  }

  /** Empty if the handler throws. */
  private Optional<RaftEffect<S, ?>> run(S state, Object request, long timeMillis) {
    try {
      return Optional.of(behavior.handlerOf(request).function().apply(state, request, timeMillis));
    } catch (Exception | AssertionError | StackOverflowError e) {
      lastThrown.put(behavior.handlerOf(request).type(), e);
      return Optional.empty();
    }
  }

  private Step<S> stepOf(S before, Optional<RaftEffect<S, ?>> effect) {
    return effect
        .map(it -> new Step<>(it.state(), it.reply()))
        .orElseGet(() -> new Step<>(before, Outcome.REJECTED));
  }

  @Override
  public boolean isQuery(Object request) {
    return !(request instanceof Stamped) && !behavior.handlerOf(request).isCommand();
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
        handler.source(),
        (state, request, time) -> {
          lastTime = Math.max(lastTime, time);
          S before = codec.copy(state);
          Optional<RaftEffect<S, ?>> effect = run(state, request, time);
          Step<S> result = stepOf(state, effect);
          if (!before.equals(state)) {
            sim.found(
                "immutable state",
                "the handler of %s changed %s in place".formatted(request, before));
          }
          // First, because a value without equals would look like a handler that is not
          // deterministic.
          codec.check(result.next(), RoundTrip.Use.KEPT);
          boolean threw = effect.isEmpty();
          if (!threw) {
            codec.check(result.output(), RoundTrip.Use.reply(handler.replyType()));
          }
          effect.ifPresent(it -> checkTimers(it, time));
          Input input = new Input(before, request, handler.isTimed() ? time : 0);
          compare(input, state, effect);
          compare(input, before, run(before, request, time)); // only one member runs a query
          checkInvariants(before, "before " + request);
          checkInvariants(result.next(), "after " + request);
          if (threw) {
            thrown.merge(handler.type(), 1, Integer::sum);
            // The JVM drops the messages of frequent exceptions, which must not count as a
            // difference.
            throw new IllegalStateException("rejected " + request);
          }
          succeeded.add(handler.type());
          return effect.orElseThrow();
        });
  }

  private void checkTimers(RaftEffect<S, ?> effect, long timeMillis) {
    try {
      var unused = new Handlers<>(behavior, codec).timersOf(effect, timeMillis);
    } catch (IllegalArgumentException e) {
      sim.found("timers can start", e.getMessage());
    }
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

  private void compare(Input input, S state, Optional<RaftEffect<S, ?>> effect) {
    Result<S> result =
        new Result<>(stepOf(state, effect), effect.map(RaftEffect::timerOrders).orElse(List.of()));
    Result<S> first = firstResults.computeIfAbsent(input, unseen -> result);
    if (!first.equals(result)) {
      sim.found(
          "deterministic handlers",
          "the handler of %s is not deterministic: in the state %s it gave %s, and then %s"
              .formatted(input.request(), input.state(), first, result));
    }
  }
}
