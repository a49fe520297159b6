package dev.troupe.journal;

import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.state.scaladsl.Effect$;

/** A DurableStateBehavior whose state is a text, with blocking calls. */
public final class Note {
  private final ActorRef<Order> actor;
  private final CompletableFuture<String> failed = new CompletableFuture<>();

  /** Reads if {@code text} is null, and deletes if it is empty. */
  public record Order(String text, CompletableFuture<String> done) {}

  public Note(ActorSystem system, String id) {
    actor = Adapter.spawnAnonymous(system, watched(behavior(id), failed));
  }

  public static Behavior<Order> behavior(String id) {
    return new DurableStateBehavior<Order, String>(PersistenceId.ofUniqueId(id)) {
      @Override
      public String emptyState() {
        return "";
      }

      @Override
      public String tag() {
        return "notes";
      }

      @Override
      public CommandHandler<Order, String> commandHandler() {
        return (state, order) ->
            (order.text() == null
                    ? Effect().none()
                    : order.text().isEmpty() ? deletion() : Effect().persist(order.text()))
                .thenRun((String now) -> order.done().complete(now));
      }
    };
  }

  /** Only the Scala DSL of Pekko 1.7 has this effect; one class serves both. */
  @SuppressWarnings("unchecked")
  private static EffectBuilder<String> deletion() {
    return (EffectBuilder<String>) Effect$.MODULE$.<String>delete();
  }

  private static Behavior<Order> watched(Behavior<Order> note, CompletableFuture<String> failed) {
    return Behaviors.setup(
        context -> {
          ActorRef<Order> child = context.spawn(note, "note");
          context.watch(child);
          return Behaviors.receive(Order.class)
              .onAnyMessage(
                  order -> {
                    child.tell(order);
                    return Behaviors.same();
                  })
              .onSignal(
                  ChildFailed.class,
                  failure -> {
                    failed.completeExceptionally(failure.getCause());
                    return Behaviors.stopped();
                  })
              .build();
        });
  }

  public String read() {
    return await(null);
  }

  public Note write(String text) {
    await(text);
    return this;
  }

  /** Pekko answers before the store has. */
  public Note delete() {
    return write("");
  }

  private String await(String text) {
    Order order = new Order(text, new CompletableFuture<>());
    actor.tell(order);
    return TestStores.await(order.done().applyToEither(failed, state -> state));
  }
}
