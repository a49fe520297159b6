package dev.troupe.craq.protocol;

import dev.troupe.craq.protocol.CraqMessage.Ack;
import dev.troupe.craq.protocol.CraqMessage.Batch;
import dev.troupe.craq.protocol.CraqMessage.Batch.Part;
import dev.troupe.craq.protocol.CraqMessage.Done;
import dev.troupe.craq.protocol.CraqMessage.Forward;
import dev.troupe.craq.protocol.CraqMessage.Offer;
import dev.troupe.craq.protocol.CraqMessage.Poll;
import dev.troupe.craq.protocol.CraqMessage.Reply;
import dev.troupe.craq.protocol.CraqMessage.Request;
import dev.troupe.craq.protocol.CraqMessage.ToMember;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Bulk;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Gathers the small messages of the router and the members into one {@link Batch} for each node,
 * because an envelope of Artery costs far more than a message does. They wait until all members
 * that are ready have run. Those of writes also wait for the end of a sync that is under way.
 */
public final class Outbox implements ForwardingNetwork {
  public static final String INBOX = "craq-inbox";

  private final Network network;
  private final String self;
  private final Executor members;
  private final Executor artery;

  // Guarded by this.
  private Map<String, List<Part>> held = new LinkedHashMap<>();
  private boolean syncing;
  private boolean due;
  private boolean flushing;

  /**
   * @param members runs its tasks in their order
   * @param artery packs the envelopes; on a node it does so on the members' thread, after the task
   *     that has sent
   */
  public Outbox(Network network, String self, Executor members, Executor artery) {
    this.network = network;
    this.self = self;
    this.members = members;
    this.artery = artery;
  }

  /** Unpacks batches on the members' thread, so that all writes of one share a sync. */
  public Behavior<Batch> inbox() {
    return Behaviors.setup(
        context -> {
          network.register(INBOX, Batch.class, context.getSelf());
          return Behaviors.receiveMessage(
              batch -> {
                sendEach(self, batch.parts());
                return Behaviors.same();
              });
        });
  }

  @Override
  public Network network() {
    return network;
  }

  /** Heartbeats pass at once, because the members' thread may be waiting for the disk. */
  @Override
  public void send(Address to, KryoMessage message) {
    boolean ofChains = message instanceof ToMember || message instanceof Reply;
    if (!ofChains || to.node().equals(self) || Bulk.is(message)) {
      network.send(to, message);
    } else {
      hold(to, (CraqMessage) message);
    }
  }

  private synchronized void hold(Address to, CraqMessage message) {
    held.computeIfAbsent(to.node(), node -> new ArrayList<>()).add(new Part(to.actor(), message));
    if (!syncing || !isOfWrite(message)) {
      flushSoon();
    }
  }

  private static boolean isOfWrite(CraqMessage message) {
    return message instanceof Reply reply
        ? reply.answer() instanceof Done done && done.result() != null
        : message instanceof Request
            || message instanceof Offer
            || message instanceof Forward
            || message instanceof Poll
            || message instanceof Ack;
  }

  public synchronized void onSyncBegun() {
    syncing = true;
  }

  /** The flush comes behind the members that this sync wakes, even if the next one has begun. */
  public synchronized void onSyncEnded() {
    syncing = false;
    flushSoon();
  }

  /** Limits the wait behind a slow disk. */
  public synchronized void onTick() {
    if (!held.isEmpty()) {
      flushSoon();
    }
  }

  /** There is only one flush at a time, which keeps the order. */
  private void flushSoon() {
    due = true;
    if (!flushing) {
      flushing = true;
      members.execute(() -> artery.execute(this::flush));
    }
  }

  private void flush() {
    try {
      take().forEach(this::transmit);
    } finally {
      onFlushed();
    }
  }

  private synchronized Map<String, List<Part>> take() {
    Map<String, List<Part>> all = held;
    held = new LinkedHashMap<>();
    due = false;
    return all;
  }

  private synchronized void onFlushed() {
    flushing = false;
    if (due) {
      flushSoon();
    }
  }

  private void transmit(String node, List<Part> all) {
    if (all.size() == 1) {
      sendEach(node, all);
      return;
    }
    for (Iterator<Part> rest = all.iterator(); rest.hasNext(); ) {
      List<Part> parts = new ArrayList<>();
      for (long bytes = 0; bytes < CraqMessage.BULK_BYTES && rest.hasNext(); ) {
        Part part = rest.next();
        parts.add(part);
        bytes += part.message().size();
      }
      network.send(new Address(node, "", 0, INBOX), new Batch(self, parts));
    }
  }

  private void sendEach(String node, List<Part> parts) {
    parts.forEach(part -> network.send(new Address(node, "", 0, part.actor()), part.message()));
  }
}
