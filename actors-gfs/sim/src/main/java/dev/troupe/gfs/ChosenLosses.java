package dev.troupe.gfs;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.function.BiPredicate;
import org.apache.pekko.actor.typed.ActorRef;

/** A node's network that loses the messages which a scripted test chooses. */
record ChosenLosses(Network network, BiPredicate<Address, KryoMessage> lost) implements Network {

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
    if (!lost.test(to, message)) {
      network.send(to, message);
    }
  }

  @Override
  public boolean isCongested(Address process) {
    return network.isCongested(process);
  }
}
