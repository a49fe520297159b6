package dev.troupe.zookeeper.recipe;

import dev.troupe.zookeeper.client.ZooKeeperFailure;
import dev.troupe.zookeeper.client.ZooKeeperSession;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.zookeeper.Op;

/**
 * A recipe that serves requests in their order. Each gets one answer, within its time limit. The
 * next request begins only when the service has settled the one before, so none overtakes another.
 */
abstract class OneAtATime<R extends OneAtATime.Request> extends Recipe {
  interface Request {
    Duration limit();

    ActorRef<? super Failure> replyTo();
  }

  /** What the present step may have done to the tree. */
  private enum Effect {
    NONE,
    REPEATABLE,
    ONCE
  }

  private record Overdue(long turn) {}

  private final Class<R> type;

  /** All that have no answer yet, by their turns. */
  private final Map<Long, R> open = new LinkedHashMap<>();

  private long turns;

  /** The turn that is being served; 0 for none. */
  private long turn;

  private Effect effect = Effect.NONE;

  OneAtATime(Setup setup, Class<R> type) {
    super(setup);
    this.type = type;
  }

  /** The first state of a request. It is entered again after an expiry, if that is safe. */
  abstract Behavior<Object> begin(R request);

  /** Serves the next request, or waits for one. */
  final Behavior<Object> idle() {
    effect = Effect.NONE;
    turn = open.isEmpty() ? 0 : open.keySet().iterator().next();
    return turn == 0 ? resting().build() : again();
  }

  private Behavior<Object> again() {
    session = client.session();
    return begin(open.get(turn));
  }

  /** A step that changes nothing that counts. A request that is overdue ends after it. */
  final <T> Behavior<Object> reading(
      Function<ZooKeeperSession, CompletionStage<T>> step, Function<T, Behavior<Object>> next) {
    return asking(step, value -> open.containsKey(turn) ? next.apply(value) : idle());
  }

  /** A write that does no harm if it runs twice. */
  final <T> Behavior<Object> writing(
      Function<ZooKeeperSession, CompletionStage<T>> step, Function<T, Behavior<Object>> next) {
    effect = Effect.REPEATABLE;
    return asking(step, next);
  }

  /** A write that must not run twice. The request begins again if what it has read is outdated. */
  final <T> Behavior<Object> writingOnce(Op write, ActorRef<T> replyTo, T reply) {
    effect = Effect.ONCE;
    return awaiting(
        Receipt.write(session, path, client.uniqueId(), write),
        outcome ->
            switch (outcome) {
              case DONE -> answer(replyTo, reply);
              case UNKNOWN -> fail(unknown(path + ": an answer was lost"));
              case OUTDATED -> {
                effect = Effect.NONE;
                yield open.containsKey(turn) ? again() : idle();
              }
            });
  }

  /** Ends the present request. */
  final <T> Behavior<Object> answer(ActorRef<T> replyTo, T reply) {
    if (close(turn) != null) {
      replyTo.tell(reply);
    }
    return idle();
  }

  final Behavior<Object> fail(Failure failure) {
    R request = close(turn);
    if (request != null) {
      request.replyTo().tell(failure);
    }
    return idle();
  }

  private R close(long which) {
    timers.cancel(new Overdue(which));
    return open.remove(which);
  }

  @Override
  BehaviorBuilder<Object> always(BehaviorBuilder<Object> state) {
    return state.onMessage(type, this::admit).onMessage(Overdue.class, this::overdue);
  }

  private Behavior<Object> admit(R request) {
    if (open.size() >= MAX_WAITING) {
      String why = path + ": " + MAX_WAITING + " requests wait already";
      request.replyTo().tell(new Failure(Failure.Reason.FULL, why));
      return Behaviors.same();
    }
    open.put(++turns, request);
    timers.startSingleTimer(new Overdue(turns), request.limit());
    return turn == 0 ? idle() : Behaviors.same();
  }

  private Behavior<Object> overdue(Overdue overdue) {
    R request = close(overdue.turn());
    request.replyTo().tell(cutShort(overdue.turn(), Failure.Reason.TIMED_OUT, "no answer in time"));
    return Behaviors.same();
  }

  @Override
  final Behavior<Object> failed(ZooKeeperFailure cause) {
    if (cause instanceof ZooKeeperFailure.Expired && effect != Effect.ONCE) {
      return open.containsKey(turn) ? again() : idle();
    }
    boolean known = effect == Effect.NONE || cause instanceof ZooKeeperFailure.Refused;
    return fail(known ? Failure.of(cause) : unknown(cause.getMessage()));
  }

  @Override
  final void stopped() {
    open.forEach(
        (which, request) ->
            request
                .replyTo()
                .tell(cutShort(which, Failure.Reason.STOPPED, "the recipe's actor has stopped")));
  }

  private Failure cutShort(long which, Failure.Reason reason, String why) {
    String detail = path + ": " + why;
    return which == turn && effect != Effect.NONE ? unknown(detail) : new Failure(reason, detail);
  }

  private static Failure unknown(String why) {
    return new Failure(Failure.Reason.UNKNOWN, why + "; the write may have happened");
  }
}
