package dev.troupe.raft.typed;

import dev.troupe.raft.SimRequest;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.typed.RaftBehavior.Handler;
import dev.troupe.raft.typed.RaftRequestException.Outcome;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.Sim;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;

/**
 * Checks a behavior's handlers in one simulated run, and uses them as the model for its replies.
 */
@InternalApi
public final class SimulatedBehavior<S> implements Model<S> {
  private record Input(Object state, Object request) {}

  private final Sim sim;
  private final RaftBehavior<S> behavior;
  private final ComparingCodec codec;
  private final Requests requests;
  private final Map<Input, Step<S>> firstResults = new HashMap<>();

  /** Uses the serializers of the first node, which must be up. */
  public SimulatedBehavior(Sim sim, RaftBehavior<S> behavior) {
    this.sim = sim;
    this.behavior = behavior;
    this.codec = new ComparingCodec(sim, new PekkoCodec(sim.nodes().iterator().next().system()));
    this.requests = new Requests(behavior, codec);
  }

  /** Makes the members' state machines. */
  public Supplier<StateMachine> stateMachine() {
    List<Handler<S>> handlers = behavior.handlers().stream().map(this::checked).toList();
    return new RaftBehavior<>(behavior.name(), behavior.firstState(), handlers).stateMachine(codec);
  }

  /** Encodes a request as a node does. */
  public SimRequest request(RaftRequest<?> request) {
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
    } catch (Exception e) {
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
          if (threw) {
            // The JVM drops the messages of frequent exceptions, which must not count as a
            // difference.
            throw new IllegalStateException("rejected " + request);
          }
          return RaftEffect.of(result.next(), result.output());
        });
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
