package dev.troupe.net.sim;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;
import java.util.function.BiConsumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * A node's network, on which all that it sends is seen before it leaves.
 *
 * @param watch gets each message, and to whom it goes
 */
@InternalApi
public record WatchedNetwork(Network network, BiConsumer<Address, KryoMessage> watch)
    implements ForwardingNetwork {

  @Override
  public void send(Address to, KryoMessage message) {
    watch.accept(to, message);
    network.send(to, message);
  }
}
