package com.example.cart;

import com.example.cart.ShoppingCart.Command;
import com.example.cart.ShoppingCart.Contents;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/**
 * Recovers a cart for each request and stops it after the answer. A cart that stayed in memory
 * would miss the changes made through other nodes.
 */
final class Carts {
  record Request(
      String cartId,
      Function<ActorRef<Contents>, Command> command,
      ActorRef<StatusReply<Contents>> replyTo) {}

  private Carts() {}

  static Behavior<Request> create() {
    return Behaviors.receive(
        (context, request) -> {
          context.spawnAnonymous(serve(request));
          return Behaviors.same();
        });
  }

  private static Behavior<Contents> serve(Request request) {
    return Behaviors.setup(
        context -> {
          ActorRef<Command> cart = context.spawn(ShoppingCart.create(request.cartId()), "cart");
          // Pekko stops the cart when its recovery or its write fails.
          context.watch(cart);
          cart.tell(request.command().apply(context.getSelf()));
          return Behaviors.receive(Contents.class)
              .onAnyMessage(contents -> answer(request, StatusReply.success(contents)))
              .onSignal(
                  Terminated.class, stopped -> answer(request, StatusReply.error("cart stopped")))
              .build();
        });
  }

  private static Behavior<Contents> answer(Request request, StatusReply<Contents> reply) {
    request.replyTo().tell(reply);
    return Behaviors.stopped();
  }
}
