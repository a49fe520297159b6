package dev.troupe.tx.example;

import dev.troupe.tx.Resource;
import dev.troupe.tx.TxId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An actor's own state as a {@link Resource}: each transaction that enlists it takes one seat. */
record Seats(ActorRef<Seats.Request> actor, ActorSystem<?> system) implements Resource {

  /** The event is "hold", "sell" or "free" and an id, or empty to ask only. */
  record Request(String event, ActorRef<State> replyTo) {}

  record State(int unsold, List<TxId> held) {
    State after(String event) {
      TxId id = TxId.parse(event.substring(event.indexOf(' ')));
      List<TxId> next = new ArrayList<>(held);
      boolean wasHeld = next.remove(id);
      if (event.startsWith("hold") && next.size() < unsold) {
        next.add(id);
      }
      return new State(event.startsWith("sell") && wasHeld ? unsold - 1 : unsold, next);
    }
  }

  static Behavior<Request> behavior(int seats) {
    return new EventSourcedBehavior<Request, String, State>(PersistenceId.ofUniqueId("seats")) {
      @Override
      public State emptyState() {
        return new State(seats, List.of());
      }

      @Override
      public CommandHandler<Request, String, State> commandHandler() {
        return (state, ask) ->
            (ask.event().isEmpty() ? Effect().none() : Effect().persist(ask.event()))
                .thenReply(ask.replyTo(), now -> now);
      }

      @Override
      public EventHandler<State, String> eventHandler() {
        return State::after;
      }
    };
  }

  CompletionStage<State> ask(String event) {
    return AskPattern.ask(
        actor, replyTo -> new Request(event, replyTo), Duration.ofMinutes(1), system.scheduler());
  }

  @Override
  public CompletionStage<Boolean> prepare(TxId id) {
    return ask("hold " + id).thenApply(state -> state.held().contains(id));
  }

  @Override
  public CompletionStage<?> commit(TxId id) {
    return ask("sell " + id);
  }

  @Override
  public CompletionStage<?> abort(TxId id) {
    return ask("free " + id);
  }

  @Override
  public CompletionStage<List<TxId>> recover() {
    return ask("").thenApply(State::held);
  }
}
