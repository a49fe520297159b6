package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockEvent.Closed;
import dev.troupe.frangipani.lock.LockMessage.Packet;
import dev.troupe.frangipani.lock.LockMessage.Recovered;
import dev.troupe.frangipani.lock.LockMessage.Renew;
import dev.troupe.frangipani.lock.LockMessage.Step;
import dev.troupe.frangipani.lock.LockMessage.Unmount;
import dev.troupe.frangipani.lock.LockServer.Command;
import dev.troupe.frangipani.lock.LockServer.Confirmed;
import dev.troupe.frangipani.lock.LockServer.Received;
import dev.troupe.frangipani.petal.PetalMessage.FenceSet;
import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What {@link Recovering} and {@link Serving} share: both give, renew and end leases, and have the
 * logs of dead workstations replayed. They differ in what they do with locks.
 */
abstract sealed class InEpoch implements LockServerState permits Recovering, Serving {
  private static final Logger LOG = LoggerFactory.getLogger(LockServer.class);

  final LockServer server;
  final Clerks clerks;
  final LockTable locks;

  InEpoch(LockServer server, Clerks clerks, LockTable locks) {
    this.server = server;
    this.clerks = clerks;
    this.locks = locks;
  }

  /** Takes a clerk's step about locks, and returns the next state. */
  abstract InEpoch onStep(long lease, Step step);

  /** Frees the locks of a lease whose log needs no replay, and returns the next state. */
  abstract InEpoch onClosed(long lease);

  @Override
  public final Effect<LockEvent, ClerkTable> onCommand(Command command) {
    if (command instanceof Received received) {
      return journal(onMessage(received.message()), () -> {});
    } else if (command instanceof Confirmed confirmed) {
      return journal(clerks.answer(confirmed.renew()), () -> clerks.answer(confirmed.renew()));
    }
    server.report(clerks.status(this instanceof Recovering, locks.size()));
    return journal(clerks.onTick(), () -> {});
  }

  private List<LockEvent> onMessage(KryoMessage message) {
    if (message instanceof Packet packet) {
      return onPacket(packet);
    } else if (message instanceof Unmount unmount) {
      return clerks.onUnmount(unmount);
    } else if (message instanceof FenceSet set) {
      return clerks.onFenceSet(set);
    } else if (message instanceof Renew renew) {
      clerks.hear(renew);
      server.confirm(renew);
    }
    return List.of();
  }

  /** The state may change between two steps of one packet. */
  private List<LockEvent> onPacket(Packet packet) {
    List<LockEvent> events = new ArrayList<>();
    InEpoch state = this;
    for (Step step : clerks.receive(packet)) {
      if (step instanceof Recovered recovered) {
        events.add(new Closed(recovered.lease()));
      } else {
        state = state.onStep(packet.lease(), step);
      }
    }
    server.become(state);
    clerks.send();
    return events;
  }

  private Effect<LockEvent, ClerkTable> journal(List<LockEvent> events, Runnable then) {
    return server.journal(
        events,
        table -> {
          LOG.info("leases of Frangipani: {}", events);
          follow(events, table);
          then.run();
          clerks.send();
        });
  }

  /** Acts on events that are durable. */
  private void follow(List<LockEvent> events, ClerkTable table) {
    InEpoch state = this;
    for (LockEvent event : events) {
      clerks.follow(event, table);
      if (event instanceof Closed closed) {
        state = state.onClosed(closed.lease());
      }
    }
    server.become(state);
  }
}
