package dev.troupe.net.sim;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;
import java.util.function.Predicate;
import org.apache.pekko.annotation.InternalApi;

/** A node's network that loses the messages that a test picks. */
@InternalApi
public record FilteredNetwork(Network network, Predicate<KryoMessage> passes)
    implements ForwardingNetwork {

  @Override
  public void send(Address to, KryoMessage message) {
    if (passes.test(message)) {
      network.send(to, message);
    }
  }
}
