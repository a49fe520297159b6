package dev.troupe.net.sim;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;

/** A node's network that loses the messages that a test picks. */
public record FilteredNetwork(Network network, Predicate<KryoMessage> passes) implements Network {
  @Override
  public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
    return network.register(actor, type, receiver);
  }

  @Override
  public void unregister(String actor) {
    network.unregister(actor);
  }

  @Override
  public void send(Address to, KryoMessage message) {
    if (passes.test(message)) {
      network.send(to, message);
    }
  }
}
