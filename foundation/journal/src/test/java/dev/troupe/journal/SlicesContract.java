package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import scala.jdk.javaapi.FutureConverters;

/** What both journals promise of the queries by slices. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SlicesContract {

  /** Its queries read three entries at a time. */
  protected abstract ActorSystem one();

  /** Another node of the same journal, if it has several. */
  protected abstract ActorSystem other();

  protected abstract String readJournal();

  private TroupeReadJournal queries(ActorSystem node) {
    return PersistenceQuery.get(node).getReadJournalFor(TroupeReadJournal.class, readJournal());
  }

  private static <T> T await(CompletionStage<T> stage) {
    return TestStores.await(stage.toCompletableFuture());
  }

  private <T> List<T> all(Source<T, ?> source) {
    return await(source.runWith(Sink.<T>seq(), one()));
  }

  private List<EventEnvelope<Object>> current(String type, Offset offset) {
    return all(queries(one()).currentEventsBySlices(type, 0, 1023, offset));
  }

  @Test
  void eventsFromBeforeTheFirstQueryComeFirstAndAnyOffsetResumes() {
    Diary a = new Diary(one(), "Early|a").add("a1");
    Diary b = new Diary(other(), "Early|b").add("b1", "b2", "b3", "b4", "b5");
    new Diary(one(), "EarlyBird|a").add("another type");
    a.add("a2");
    assertThat(current("Early", Offset.noOffset())).hasSize(7);
    b.add("b6");
    a.add(new Object(), "a4"); // the first is rejected, and leaves a number out
    b.add("b7");

    List<EventEnvelope<Object>> events = current("Early", Offset.noOffset());
    assertThat(events)
        .map(EventEnvelope::event)
        .containsExactly("a1", "a2", "b1", "b2", "b3", "b4", "b5", "b6", "a4", "b7");
    for (int i = 0; i < events.size(); i++) {
      assertThat(current("Early", events.get(i).offset()))
          .isEqualTo(events.subList(i + 1, events.size()));
    }
    assertThat(all(queries(other()).currentEventsBySlices("Early", 0, 1023, Offset.noOffset())))
        .isEqualTo(events);
  }

  @Test
  void eachEventIsInTheRangeOfItsSlice() {
    List<String> ids = IntStream.range(0, 24).mapToObj(i -> "Ranged|é" + i * 7919).toList();
    ids.forEach(id -> new Diary(one(), id).add(id));
    TroupeReadJournal queries = queries(one());
    List<Object> found = new ArrayList<>();
    for (var range : queries.sliceRanges(4)) {
      assertThat(
              all(
                  queries.currentEventsBySlices(
                      "Ranged", range.first(), range.second(), Offset.noOffset())))
          .isNotEmpty()
          .allSatisfy(
              event -> {
                assertThat(event.slice())
                    .isBetween(range.first(), range.second())
                    .isEqualTo(queries.sliceForPersistenceId(event.persistenceId()));
                assertThat(event.entityType()).isEqualTo("Ranged");
                found.add(event.event());
              });
    }
    assertThat(found).containsExactlyInAnyOrderElementsOf(ids);
    int slice = queries.sliceForPersistenceId(ids.get(0));
    assertThat(all(queries.currentEventsBySlices("Ranged", slice, slice, Offset.noOffset())))
        .map(EventEnvelope::persistenceId)
        .contains(ids.get(0));
  }

  @Test
  void aLiveQueryFollowsAndLeavesOutWhatIsDeletedBeforeItsConsumerAsks() {
    SinkQueueWithCancel<EventEnvelope<Object>> live =
        queries(other())
            .eventsBySlices("Live", 0, 1023, Offset.noOffset())
            .runWith(Sink.queue(), other());
    Diary a = new Diary(one(), "Live|a").add("first");
    assertThat(await(live.pull()).orElseThrow().event()).isEqualTo("first");
    a.add(IntStream.range(0, 200).boxed().toArray()).deleteEvents(201).add("last");
    int readAhead = 0;
    while (!await(live.pull()).orElseThrow().event().equals("last")) {
      readAhead++;
    }
    assertThat(readAhead).isLessThan(60);
    live.cancel();
  }

  @Test
  void anEventIsLoadedByItsNumberInJavaAndScala() {
    new Diary(one(), "Loaded|a").add("1", "2").deleteEvents(1);
    ScalaReadJournal scala = PersistenceQuery.get(one()).readJournalFor(readJournal());
    List<EventEnvelope<Object>> events =
        all(scala.currentEventsBySlices("Loaded", 0, 1023, Offset.noOffset()).asJava());
    assertThat(events).map(EventEnvelope::event).containsExactly("2");
    assertThat(scala.sliceRanges(4).last().start()).isEqualTo(768);
    assertThat(await(FutureConverters.asJava(scala.loadEnvelope("Loaded|a", 2))).event())
        .isEqualTo("2");
    assertThat(await(FutureConverters.asJava(scala.timestampOf("Loaded|a", 2))).get())
        .isEqualTo(Instant.ofEpochMilli(events.get(0).timestamp()));
    for (long none : new long[] {-1, 1, 3, Long.MAX_VALUE}) {
      assertThat(await(queries(one()).timestampOf("Loaded|a", none))).isEmpty();
      assertThatThrownBy(() -> await(queries(one()).loadEnvelope("Loaded|a", none)))
          .isInstanceOf(NoSuchElementException.class);
    }
  }

  @Test
  void badArgumentsAreRefused() {
    TroupeReadJournal queries = queries(one());
    for (int[] range : new int[][] {{-1, 5}, {6, 5}, {0, 1024}}) {
      assertThatThrownBy(() -> queries.eventsBySlices("T", range[0], range[1], Offset.noOffset()))
          .hasMessageContaining("no range within 0 to 1023");
    }
    assertThatThrownBy(() -> queries.eventsBySlices("T|a", 0, 1, Offset.noOffset()))
        .hasMessageContaining("has no '|'");
    assertThatThrownBy(() -> queries.eventsBySlices("T", 0, 1, Offset.timestamp(Instant.EPOCH)))
        .hasMessageContaining("Offset.sequence");
  }
}
