package dev.troupe.net;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.annotation.InternalApi;

/** A network that sends in a way of its own, and leaves receiving to another. */
@InternalApi
public interface ForwardingNetwork extends Network {

  /** The one at which actors register. */
  Network network();

  @Override
  default <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
    return network().register(actor, type, receiver);
  }

  @Override
  default void unregister(String actor) {
    network().unregister(actor);
  }
}
