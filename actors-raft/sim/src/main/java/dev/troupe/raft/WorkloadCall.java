package dev.troupe.raft;

import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** One request of a {@link SimWorkload}: what its client was told, and what the members did. */
final class WorkloadCall extends Call {

  /** Stands for the client where a timer has fired. */
  static final String TIMER = "timer";

  private record Reply(byte[] bytes, Duration at) {}

  private record Execution(String member, long index, Reply reply) {}

  private final Sim sim;
  private final String client;
  private final SimNode node;
  private final int life;
  private final int number;
  private final SimRequest request;
  private final Duration began;
  private Execution first;
  private Reply told;
  private CallFailure failure;

  WorkloadCall(Sim sim, String client, SimNode node, int number, SimRequest request) {
    super(
        request.kind(),
        request.kind() == Kind.WRITE
            ? WatchedMachine.numbered(number, request.payload())
            : request.payload());
    this.sim = sim;
    this.client = client;
    this.node = node;
    this.life = node.lives();
    this.number = number;
    this.request = request;
    this.began = sim.now();
  }

  boolean isAnswered() {
    return told != null;
  }

  boolean isFiring() {
    return client.equals(TIMER);
  }

  boolean isUnderWay() {
    return !isFiring() && told == null && failure == null && node.isUp() && node.lives() == life;
  }

  void passReplyTo(SimWorkload workload) {
    if (told != null) {
      workload.onReply(request, decode(told.bytes()));
    }
  }

  /** Every member applies the command, and again after a restart: always with the same result. */
  void appliedBy(String member, long index, byte[] reply) {
    if (first == null) {
      first = new Execution(member, index, new Reply(reply, sim.now()));
    } else if (first.index() != index) {
      sim.found(
          "exactly once",
          "%s was applied at %s and at %s".formatted(request.input(), first.index(), index));
    } else if (!Arrays.equals(first.reply().bytes(), reply)) {
      sim.found(
          "same reply",
          "to %s, %s replied '%s' and %s replied '%s'"
              .formatted(
                  request.input(),
                  first.member(),
                  decode(first.reply().bytes()),
                  member,
                  decode(reply)));
    }
  }

  /**
   * A command whose reply was lost counts with the reply that the state machine gave. So no outcome
   * is unknown, and the judge's search stays short.
   */
  void addTo(History history, BiFunction<Integer, Object, Object> inputOf) {
    if (first != null && failure != null && failure.certainlyNotExecuted()) {
      throw sim.failure("honest failure", request.input() + " failed as not executed, but was");
    }
    Reply reply = told == null && first != null ? first.reply() : told;
    if (reply != null) {
      history
          .invoke(client, request.key(), inputOf.apply(number, request.input()), began.toNanos())
          .ok(decode(reply.bytes()), reply.at().toNanos());
    }
  }

  /** The inputs and outputs of the executed calls, by the time of their first execution. */
  static List<Map.Entry<Object, Object>> outputs(List<WorkloadCall> calls) {
    return calls.stream()
        .filter(call -> call.first != null || call.told != null)
        .sorted(
            Comparator.comparing((WorkloadCall call) -> call.earliest().at())
                .thenComparing(call -> call.first == null ? Long.MAX_VALUE : call.first.index()))
        .<Map.Entry<Object, Object>>map(
            call ->
                new SimpleImmutableEntry<>(
                    call.request.input(), call.decode(call.earliest().bytes())))
        .toList();
  }

  private Reply earliest() {
    return first == null ? told : first.reply();
  }

  private Object decode(byte[] reply) {
    return request.decoder().apply(reply);
  }

  @Override
  protected void onReply(byte[] reply) {
    told = new Reply(reply, sim.now());
  }

  @Override
  protected void onFailure(CallFailure why) {
    failure = why;
    if (why == CallFailure.QUERY_FAILED || why == CallFailure.TOO_LARGE) {
      sim.found("every request can be answered", request.input() + " failed as " + why);
    }
  }
}
