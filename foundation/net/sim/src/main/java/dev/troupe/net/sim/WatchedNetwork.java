package dev.troupe.net.sim;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A node's network, on which all that it sends is seen before it leaves.
 *
 * @param watch gets each message, and to whom it goes
 */
public record WatchedNetwork(Network network, BiConsumer<Address, KryoMessage> watch)
    implements Network {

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
    watch.accept(to, message);
    network.send(to, message);
  }
}
