package dev.troupe.journal.plugin;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/**
 * The replays that are under way in an ActorSystem. Any thread may call.
 *
 * <p>An actor that restarts keeps its address, and Pekko's messages do not say to which recovery
 * they belong: the next incarnation would take the rest of the old replay for its whole history.
 * Each recovery asks for a snapshot first, and ignores events until it has the answer. So a
 * snapshot store cancels the old replay before it answers.
 */
public final class Replays implements Extension {
  private static final AbstractExtensionId<Replays> ID =
      new AbstractExtensionId<>() {
        @Override
        public Replays createExtension(ExtendedActorSystem system) {
          return new Replays();
        }
      };

  private record Key(ActorRef actor, String persistenceId) {}

  private final Map<Key, Delivery> open = new ConcurrentHashMap<>();

  private Replays() {}

  public static Replays get(ClassicActorSystemProvider system) {
    return ID.get(system);
  }

  /** After this call the actor is sent nothing more of its replay. False if it had none. */
  public boolean cancel(ActorRef actor, String persistenceId) {
    Delivery delivery = open.get(new Key(actor, persistenceId));
    return delivery != null && delivery.close();
  }

  Delivery begin(ActorRef actor, String persistenceId) {
    Delivery delivery = new Delivery(new Key(actor, persistenceId));
    open.put(delivery.key, delivery);
    return delivery;
  }

  /** The last step of one replay's messages, into the actor's mailbox. */
  final class Delivery {
    private final Key key;

    private Delivery(Key key) {
      this.key = key;
    }

    /** Returns whether more may follow. */
    synchronized boolean send(Object message, boolean last) {
      if (open.get(key) != this) {
        return false;
      }
      key.actor().tell(message, ActorRef.noSender());
      if (last) {
        close();
      }
      return !last;
    }

    synchronized boolean close() {
      return open.remove(key, this);
    }
  }
}
