package dev.troupe.replicated;

import dev.troupe.journal.stream.Streams;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.OfWriter;
import dev.troupe.replicated.protocol.SingletonPaths;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.pekko.actor.ActorRef;

/**
 * What the persistent actors of this node know of their streams. Pekko names the writer of events,
 * but not of a delete; this lets the group fence those, too. Any thread may call.
 */
final class Incarnations {
  private record Known(String persistenceId, String writer, long highest) {}

  private final Map<ActorRef, Known> byActor = new WeakHashMap<>();

  synchronized void recovers(ActorRef actor, String persistenceId, long highest) {
    byActor.put(actor, new Known(persistenceId, "", highest));
  }

  synchronized void writes(ActorRef actor, String persistenceId, String writer, long first) {
    byActor.put(actor, new Known(persistenceId, writer, first - 1));
  }

  /** A tool that deletes without a recovery is no incarnation, and is not fenced. */
  synchronized GroupMessage fence(ActorRef actor, String persistenceId, GroupMessage delete) {
    Known known = byActor.get(actor);
    boolean own = known != null && known.persistenceId().equals(persistenceId);
    return SingletonPaths.withToken(
        actor.path(),
        own
            ? new OfWriter(Streams.events(persistenceId), known.writer(), known.highest(), delete)
            : delete);
  }
}
