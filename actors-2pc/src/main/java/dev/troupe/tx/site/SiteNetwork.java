package dev.troupe.tx.site;

import dev.troupe.cluster.Masters;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A site's network where it receives in one way and sends in another, and has hints.
 *
 * @param run null unless the site moves with the lead of a group
 */
public record SiteNetwork(
    Network receiving, BiConsumer<Address, KryoMessage> sending, Hints hints, Masters.Run run)
    implements Network {

  public SiteNetwork(Network receiving, BiConsumer<Address, KryoMessage> sending, Hints hints) {
    this(receiving, sending, hints, null);
  }

  /** On a group, each message then waits until the run is confirmed. */
  @Override
  public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
    return (run == null ? receiving : run.network()).register(actor, type, receiver);
  }

  @Override
  public void unregister(String actor) {
    receiving.unregister(actor);
  }

  @Override
  public void send(Address to, KryoMessage message) {
    sending.accept(to, message);
  }
}
