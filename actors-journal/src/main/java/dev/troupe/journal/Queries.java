package dev.troupe.journal;

import com.typesafe.config.Config;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Source;
import scala.jdk.javaapi.CollectionConverters;

/** The queries of a read journal. Each reads a page when its consumer asks for more. */
final class Queries {
  private final ActorSystem system;
  private final StreamReader reader;
  private final EventCodec codec;
  private final EventAdapters adapters;
  private final Duration refresh;
  private final int batch;

  /** What is left to read of a stream, both ends included. */
  private record Span(long from, long to) {}

  private record Read(Span span, StreamReader.Page page) {}

  /** Events of one actor that follow each other in its own stream and in a tag's. */
  private record Run(String persistenceId, long first, long last, long firstOffset) {}

  Queries(ActorSystem system, Config config, StreamReader reader) {
    this.system = system;
    this.reader = reader;
    this.codec = new EventCodec(system);
    this.adapters = Persistence.get(system).adaptersFor(config.getString("write-plugin"));
    this.refresh = config.getDuration("refresh-interval");
    this.batch = config.getInt("max-buffer-size");
    if (batch < 1 || refresh.toMillis() < 1) {
      throw new IllegalArgumentException(
          "max-buffer-size and refresh-interval of a read journal must be more than 0");
    }
  }

  Source<String, NotUsed> persistenceIds(boolean live) {
    return pages(Streams.ids(), new Span(1, Long.MAX_VALUE), live)
        .mapConcat(read -> read.page().entries())
        .map(entry -> new String(entry.bytes(), StandardCharsets.UTF_8));
  }

  Source<EventEnvelope, NotUsed> byPersistenceId(
      String persistenceId, long from, long to, boolean live) {
    return events(persistenceId, new Span(Math.max(1, from), to), 0, live);
  }

  Source<EventEnvelope, NotUsed> byTag(String tag, Offset offset, boolean live) {
    long after = Math.min(Math.max(0, numberOf(offset)), Long.MAX_VALUE - 1);
    return pages(Streams.tag(tag), new Span(after + 1, Long.MAX_VALUE), live)
        .mapConcat(read -> runs(read.page().entries()))
        .flatMapConcat(
            run ->
                events(
                    run.persistenceId(),
                    new Span(run.first(), run.last()),
                    run.firstOffset() - run.first(),
                    false));
  }

  private static long numberOf(Offset offset) {
    if (offset instanceof Sequence sequence) {
      return sequence.value();
    }
    if (Offset.noOffset().equals(offset)) {
      return 0;
    }
    throw new IllegalArgumentException(
        "this read journal takes Offset.noOffset() and Offset.sequence(n), not " + offset);
  }

  private static List<Run> runs(List<StoredEvent> index) {
    List<Run> runs = new ArrayList<>();
    for (StoredEvent entry : index) {
      EventPointer next = EventPointer.decode(entry.bytes());
      Run run = runs.isEmpty() ? null : runs.get(runs.size() - 1);
      if (run != null
          && run.persistenceId().equals(next.persistenceId())
          && run.last() + 1 == next.sequence()) {
        runs.set(
            runs.size() - 1,
            new Run(run.persistenceId(), run.first(), next.sequence(), run.firstOffset()));
      } else {
        runs.add(new Run(next.persistenceId(), next.sequence(), next.sequence(), entry.sequence()));
      }
    }
    return runs;
  }

  /** An event's offset is its sequence number plus {@code shift}. */
  private Source<EventEnvelope, NotUsed> events(
      String persistenceId, Span span, long shift, boolean live) {
    return pages(Streams.events(persistenceId), span, live)
        .mapConcat(
            read -> {
              Gaps.check(persistenceId, read.span().from(), read.span().to(), read.page());
              return read.page().entries();
            })
        .mapConcat(stored -> envelopes(codec.decode(persistenceId, stored), shift));
  }

  private List<EventEnvelope> envelopes(PersistentRepr event, long shift) {
    Object payload = event.payload();
    var adapted = adapters.get(payload.getClass()).fromJournal(payload, event.manifest()).events();
    Offset offset = Offset.sequence(event.sequenceNr() + shift);
    return CollectionConverters.asJava(adapted).stream()
        .map(
            one ->
                new EventEnvelope(
                    offset,
                    event.persistenceId(),
                    event.sequenceNr(),
                    one,
                    event.timestamp(),
                    event.metadata()))
        .toList();
  }

  private Source<Read, NotUsed> pages(byte[] stream, Span whole, boolean live) {
    return Source.unfoldAsync(
        whole,
        span ->
            span.from() > span.to()
                ? CompletableFuture.completedFuture(Optional.empty())
                : Stages.unwrapped(
                    reader
                        .read(stream, span.from(), span.to(), batch)
                        .thenCompose(page -> goOn(span, page, live))));
  }

  private CompletionStage<Optional<Pair<Span, Read>>> goOn(
      Span span, StreamReader.Page page, boolean live) {
    boolean atEnd = page.entries().isEmpty();
    long next = atEnd ? Math.max(span.from(), page.highest() + 1) : page.last() + 1;
    Span rest = new Span(next, live ? span.to() : Math.min(span.to(), page.highest()));
    CompletionStage<Optional<Pair<Span, Read>>> step =
        CompletableFuture.completedFuture(Optional.of(Pair.create(rest, new Read(span, page))));
    return atEnd && rest.from() <= rest.to() ? Patterns.after(refresh, system, () -> step) : step;
  }
}
