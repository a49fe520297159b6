package dev.troupe.craq;

import dev.troupe.craq.CraqMessage.Reply;
import dev.troupe.craq.CraqMessage.ToMember;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Bulk;
import dev.troupe.net.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Holds the small messages of the router and the members until all of them that are ready have run.
 * One sync wakes many members, and their messages to a node then share one envelope of Artery,
 * which costs far more than a message does.
 */
final class Outbox implements Network {
  private record Held(Address to, KryoMessage message) {}

  private final Network network;
  private final String self;
  private final Executor members;
  private final Executor artery;

  // Guarded by this.
  private List<Held> held = new ArrayList<>();
  private boolean flushing;

  /**
   * @param members runs its tasks in their order
   * @param artery packs the envelopes; on a node it does so on the members' thread, after the task
   *     that has sent
   */
  Outbox(Network network, String self, Executor members, Executor artery) {
    this.network = network;
    this.self = self;
    this.members = members;
    this.artery = artery;
  }

  @Override
  public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
    return network.register(actor, type, receiver);
  }

  @Override
  public void unregister(String actor) {
    network.unregister(actor);
  }

  /** Heartbeats pass at once, because the members' thread may be waiting for the disk. */
  @Override
  public void send(Address to, KryoMessage message) {
    boolean ofChains = message instanceof ToMember || message instanceof Reply;
    if (!ofChains || to.node().equals(self) || Bulk.is(message)) {
      network.send(to, message);
    } else if (hold(new Held(to, message))) {
      flushSoon();
    }
  }

  /** True if no flush is under way. There is only one at a time, which keeps the order. */
  private synchronized boolean hold(Held one) {
    held.add(one);
    boolean first = !flushing;
    flushing = true;
    return first;
  }

  private void flushSoon() {
    members.execute(() -> artery.execute(this::flush));
  }

  private void flush() {
    try {
      take().forEach(one -> network.send(one.to(), one.message()));
    } finally {
      if (hasMore()) {
        flushSoon();
      }
    }
  }

  private synchronized List<Held> take() {
    List<Held> all = held;
    held = new ArrayList<>();
    return all;
  }

  private synchronized boolean hasMore() {
    flushing = !held.isEmpty();
    return flushing;
  }
}
