package dev.troupe.replicated.sim;

import dev.troupe.journal.TroupeReadJournal;
import dev.troupe.replicated.RaftReadJournal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * Queries by slices on any node, each after the last offset seen, as a projection that moves. They
 * read the other loads' events, and the first of them builds the index while those write.
 */
final class SliceLoad {
  private record Event(String id, long sequence, String text) {}

  private final GroupWorld world;
  private final NavigableMap<Long, Event> byOffset = new TreeMap<>();
  private int stepsToWait;

  SliceLoad(GroupWorld world) {
    this.world = world;
    this.stepsToWait = world.sim.random().nextInt(8);
  }

  void step() {
    if (stepsToWait-- <= 0) {
      query(byOffset.isEmpty() ? 0 : byOffset.lastKey(), events -> {});
    }
  }

  private void query(long after, Consumer<List<EventEnvelope<String>>> then) {
    world.on(
        world.sim.anyNode(),
        context ->
            PersistenceQuery.get(context.getSystem())
                .getReadJournalFor(TroupeReadJournal.class, RaftReadJournal.IDENTIFIER)
                .<String>currentEventsBySlices("", 0, 1023, Offset.sequence(after))
                .map(this::note)
                .runWith(Sink.<EventEnvelope<String>>seq(), context.getSystem())
                .thenAccept(then.andThen(events -> world.count("queries by slices"))));
  }

  private EventEnvelope<String> note(EventEnvelope<String> envelope) {
    Event event =
        new Event(envelope.persistenceId(), envelope.sequenceNr(), envelope.event().strip());
    Event before = byOffset.put(((Sequence) envelope.offset()).value(), event);
    world.require(
        before == null || before.equals(event),
        "an offset is the same event on all nodes",
        event + " and " + before);
    return envelope;
  }

  /** In the quiet. This actor deletes no events, and {@code history} is all of them. */
  void finish(String id, String history) {
    List<Object> ended = new ArrayList<>();
    world.until(
        "a query by slices ends",
        () -> query(byOffset.isEmpty() ? 0 : byOffset.lastKey(), ended::add),
        () -> !ended.isEmpty());
    Map<String, Long> last = new HashMap<>();
    StringBuilder text = new StringBuilder();
    for (Event event : byOffset.values()) {
      world.require(
          last.getOrDefault(event.id(), 0L) < event.sequence(),
          "slices have an actor's events once and in order",
          event.toString());
      last.put(event.id(), event.sequence());
      text.append(event.id().equals(id) ? event.text() : "");
    }
    world.require(
        text.toString().startsWith(history),
        "queries that resume by slices miss no event",
        text + " of " + history);
    // What earlier leaders have answered must be what this one answers.
    List<Object> whole = new ArrayList<>();
    world.until("a query by slices ends", () -> query(0, whole::add), () -> !whole.isEmpty());
  }
}
