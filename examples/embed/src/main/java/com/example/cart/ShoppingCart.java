package com.example.cart;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** One cart. The configuration decides where its events and snapshots are kept. */
final class ShoppingCart
    extends EventSourcedBehavior<
        ShoppingCart.Command, ShoppingCart.QuantitySet, ShoppingCart.Contents> {
  static final int SNAPSHOT_EVERY = 10;

  /** Bound to Jackson in application.conf. */
  interface Stored {}

  sealed interface Command {}

  /** Sets instead of adding, so that a client may repeat it. Zero removes the item. */
  record SetQuantity(String item, int quantity, ActorRef<Contents> replyTo) implements Command {}

  record Get(ActorRef<Contents> replyTo) implements Command {}

  record QuantitySet(String item, int quantity) implements Stored {}

  record Contents(Map<String, Integer> items) implements Stored {
    Contents {
      items = Collections.unmodifiableMap(new TreeMap<>(items));
    }

    Contents after(QuantitySet event) {
      Map<String, Integer> next = new TreeMap<>(items);
      if (event.quantity() == 0) {
        next.remove(event.item());
      } else {
        next.put(event.item(), event.quantity());
      }
      return new Contents(next);
    }
  }

  static Behavior<Command> create(String cartId) {
    return new ShoppingCart(cartId);
  }

  private ShoppingCart(String cartId) {
    super(PersistenceId.of("cart", cartId));
  }

  @Override
  public Contents emptyState() {
    return new Contents(Map.of());
  }

  @Override
  public CommandHandler<Command, QuantitySet, Contents> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(SetQuantity.class, this::onSetQuantity)
        .onCommand(Get.class, (contents, get) -> Effect().reply(get.replyTo(), contents))
        .build();
  }

  private Effect<QuantitySet, Contents> onSetQuantity(SetQuantity set) {
    return Effect()
        .persist(new QuantitySet(set.item(), set.quantity()))
        .thenReply(set.replyTo(), contents -> contents);
  }

  @Override
  public EventHandler<Contents, QuantitySet> eventHandler() {
    return Contents::after;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, 2);
  }
}
