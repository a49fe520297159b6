package dev.troupe.net;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The actors of a process that others may send messages to, by their names. */
final class LaneReceivers {

  private static final Logger LOG = LoggerFactory.getLogger(LaneReceivers.class);

  private record Receiver<M>(Class<M> type, ActorRef<? super M> actor) {

    boolean take(Object message) {
      if (type.isInstance(message)) {
        actor.tell(type.cast(message));
        return true;
      }
      LOG.warn("{} does not take a {}", actor.path(), message.getClass().getName());
      return false;
    }
  }

  private final Map<String, Receiver<?>> byName = new ConcurrentHashMap<>();
  private final Map<String, Long> highestTokens = new ConcurrentHashMap<>();

  <M> void register(String name, Class<M> type, ActorRef<? super M> actor) {
    LaneText.check("the name of an actor", name);
    byName.put(name, new Receiver<>(type, actor));
  }

  void unregister(String name) {
    byName.remove(name);
  }

  /** False if there is nobody for it: not yet, no longer, or not for such a message. */
  boolean deliver(String name, Object message) {
    if (message instanceof Fenced fenced) {
      long highest = highestTokens.merge(fenced.sender(), fenced.token(), Math::max);
      return fenced.token() == highest && deliver(name, fenced.message());
    }
    Receiver<?> receiver = byName.get(name);
    return receiver != null && receiver.take(message);
  }
}
