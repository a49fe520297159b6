package dev.troupe.gfs.cluster;

import dev.troupe.gfs.GfsMessage.FindMaster;
import dev.troupe.gfs.GfsMessage.MasterAt;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The network of a client on a member. The member itself says where the master is, so the client
 * needs no chunkserver beside it.
 *
 * @param requests carries all else, and may be fenced
 * @param plain carries the answer, which bears no token
 */
record MemberNetwork(Network requests, Network plain, Supplier<Optional<Address>> master)
    implements Network {

  @Override
  public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
    return requests.register(actor, type, receiver);
  }

  @Override
  public void unregister(String actor) {
    requests.unregister(actor);
  }

  @Override
  public void send(Address to, KryoMessage message) {
    if (message instanceof FindMaster ask) {
      master.get().ifPresent(there -> plain.send(ask.replyTo(), new MasterAt(there)));
    } else {
      requests.send(to, message);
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
