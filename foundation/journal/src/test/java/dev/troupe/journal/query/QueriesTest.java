package dev.troupe.journal.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.Diary;
import dev.troupe.journal.Disk;
import dev.troupe.journal.ScalaReadJournal;
import dev.troupe.journal.TestNode;
import dev.troupe.journal.TestStores;
import dev.troupe.journal.TroupeReadJournal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public class QueriesTest {
  private static final String SETTINGS =
      """
      troupe.read-journal { max-buffer-size = 2, refresh-interval = 10ms }
      troupe.journal { event-adapters.twice = "%s", event-adapter-bindings."java.lang.Long" = twice }
      """
          .formatted(Twice.class.getName());

  @TempDir Path dir;
  private TestNode node;
  private TroupeReadJournal queries;

  /** Reads one event as two. */
  public static final class Twice implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return EventSeq.create(event, event);
    }
  }

  public static TroupeReadJournal of(TestNode node) {
    return PersistenceQuery.get(node.system)
        .getReadJournalFor(TroupeReadJournal.class, TroupeReadJournal.IDENTIFIER);
  }

  public static <T> List<T> all(TestNode node, Source<T, ?> source) {
    return TestStores.await(source.runWith(Sink.<T>seq(), node.system).toCompletableFuture());
  }

  @BeforeEach
  void start() {
    node = new TestNode(dir, Disk.real(), SETTINGS);
    queries = of(node);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static Tagged tagged(Object event, String... tags) {
    return new Tagged(event, Set.of(tags));
  }

  private List<String> events(Source<EventEnvelope, ?> source) {
    return all(node, source.map(e -> ((Sequence) e.offset()).value() + ":" + e.event()));
  }

  private <T> Supplier<T> follow(Source<T, ?> source) {
    SinkQueueWithCancel<T> queue = source.runWith(Sink.queue(), node.system);
    return () -> TestStores.await(queue.pull().toCompletableFuture()).orElse(null);
  }

  @Test
  void tagsKeepTheirOrderAndOffsetsThroughACrashAndDeletes() {
    node.diary("b").add(tagged("b1", "red"), tagged("b2", "red", "grün"), "b3");
    node.diary("a").add(tagged("a1", "red"));
    node.crash();
    stop();
    start();
    node.diary("b").add(tagged("b4", "red"));

    assertThat(node.diary("b").recovered()).containsExactly("b1", "b2", "b3", "b4");
    assertThat(events(queries.currentEventsByTag("red", Offset.noOffset())))
        .containsExactly("1:b1", "2:b2", "3:a1", "4:b4");
    assertThat(events(queries.currentEventsByTag("red", Offset.sequence(3))))
        .containsExactly("4:b4");
    assertThat(events(queries.currentEventsByTag("grün", Offset.noOffset())))
        .containsExactly("1:b2");
    assertThat(events(queries.currentEventsByTag("re", Offset.noOffset()))).isEmpty();
    node.diary("b").deleteEvents(2);
    assertThat(events(queries.currentEventsByTag("red", Offset.noOffset())))
        .containsExactly("3:a1", "4:b4");
    assertThat(all(node, queries.currentPersistenceIds())).containsExactly("b", "a");
  }

  @Test
  void eventsOfAnIdComeWithinTheirBoundsAdaptedAndWithTheirTime() {
    long before = System.currentTimeMillis();
    node.diary("a").add("x", "y", 7L, "z");
    assertThat(events(queries.currentEventsByPersistenceId("a", 2, 3)))
        .containsExactly("2:y", "3:7", "3:7");
    assertThat(all(node, queries.currentEventsByPersistenceId("a", 0, Long.MAX_VALUE)))
        .hasSize(5)
        .allSatisfy(e -> assertThat(e.timestamp()).isBetween(before, System.currentTimeMillis()));
    assertThat(events(queries.currentEventsByPersistenceId("b", 0, Long.MAX_VALUE))).isEmpty();
    ScalaReadJournal scala =
        PersistenceQuery.get(node.system).readJournalFor(TroupeReadJournal.IDENTIFIER);
    assertThat(all(node, scala.currentPersistenceIds().asJava())).containsExactly("a");
  }

  @Test
  void liveQueriesGoOnWithWhatIsStoredLater() {
    Supplier<String> ids = follow(queries.persistenceIds());
    Supplier<EventEnvelope> red = follow(queries.eventsByTag("red", Offset.noOffset()));
    Supplier<EventEnvelope> own = follow(queries.eventsByPersistenceId("a", 0, 2));
    for (String event : List.of("x", "y")) {
      node.diary("a").add(tagged(event, "red"));
      assertThat(List.of(red.get().event(), own.get().event())).containsOnly(event);
    }
    assertThat(own.get()).as("the end, at its upper bound").isNull();
    node.diary("b").add("z");
    assertThat(List.of(ids.get(), ids.get())).containsExactly("a", "b");
  }

  @Test
  void aLiveQueryMissesNothingWhileManyWriteAndFilesAreSettled() {
    Supplier<EventEnvelope> red = follow(queries.eventsByTag("red", Offset.noOffset()));
    for (String id : List.of("a", "b", "c", "d")) {
      Diary diary = node.diary(id);
      new Thread(
              () ->
                  IntStream.range(0, 100).forEach(i -> diary.add(tagged("x".repeat(8_000), "red"))))
          .start();
    }
    Map<String, Long> seen = new HashMap<>();
    for (long offset = 1; offset <= 400; offset++) {
      EventEnvelope next = red.get();
      assertThat(next.offset()).isEqualTo(Offset.sequence(offset));
      assertThat(next.sequenceNr()).isEqualTo(seen.merge(next.persistenceId(), 1L, Long::sum));
    }
  }

  @Test
  void anotherKindOfOffsetIsRefused() {
    Offset byTime = Offset.timeBasedUUID(UUID.fromString("00000000-0000-1000-8000-000000000000"));
    assertThatThrownBy(() -> queries.eventsByTag("red", byTime))
        .hasMessageContaining("Offset.sequence");
  }
}
