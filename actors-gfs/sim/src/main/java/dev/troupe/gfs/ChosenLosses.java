package dev.troupe.gfs;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;
import java.util.function.BiPredicate;

/** A node's network that loses the messages which a scripted test chooses. */
record ChosenLosses(Network network, BiPredicate<Address, KryoMessage> lost)
    implements ForwardingNetwork {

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
