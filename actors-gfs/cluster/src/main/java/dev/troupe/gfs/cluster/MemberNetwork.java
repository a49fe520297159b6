package dev.troupe.gfs.cluster;

import dev.troupe.gfs.GfsMessage.FindMaster;
import dev.troupe.gfs.GfsMessage.MasterAt;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The network of a client on a member. The member itself says where the master is, so the client
 * needs no chunkserver beside it.
 *
 * @param network carries all else, and may be fenced
 * @param plain carries the answer, which bears no token
 */
record MemberNetwork(Network network, Network plain, Supplier<Optional<Address>> master)
    implements ForwardingNetwork {

  @Override
  public void send(Address to, KryoMessage message) {
    if (message instanceof FindMaster ask) {
      master.get().ifPresent(there -> plain.send(ask.replyTo(), new MasterAt(there)));
    } else {
      network.send(to, message);
    }
  }

  @Override
  public boolean isOnThisMachine(Address process) {
    return plain.isOnThisMachine(process);
  }

  @Override
  public boolean isCongested(Address process) {
    return plain.isCongested(process);
  }
}
