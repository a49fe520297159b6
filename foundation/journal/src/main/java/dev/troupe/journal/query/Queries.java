package dev.troupe.journal.query;

import com.typesafe.config.Config;
import dev.troupe.journal.stream.EventCodec;
import dev.troupe.journal.stream.EventPointer;
import dev.troupe.journal.stream.EventRun;
import dev.troupe.journal.stream.SliceIndex;
import dev.troupe.journal.stream.StoredEvent;
import dev.troupe.journal.stream.StreamReader;
import dev.troupe.journal.stream.Streams;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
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
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** The queries of a read journal. Each reads a page when its consumer asks for more. */
public final class Queries {
  /** A read of the replicated journal is a round trip, and most runs have a single event. */
  private static final int RUNS_AHEAD = 8;

  private final ActorSystem system;
  private final StreamReader reader;
  private final EventCodec codec;
  private final EventAdapters adapters;
  private final Duration refresh;
  private final int batch;
  private final SliceIndexBuilder slices;
  private final Persistence persistence;

  /** What is left to read of a stream, both ends included. */
  private record Span(long from, long to) {}

  private record Read(Span span, StreamReader.Page page) {}

  public Queries(ActorSystem system, Config config, StreamReader reader) {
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
    this.persistence = Persistence.get(system);
    this.slices = new SliceIndexBuilder(system, reader, allIds(false));
  }

  public StreamReader reader() {
    return reader;
  }

  public Source<String, NotUsed> persistenceIds(boolean live) {
    OwnIds own = new OwnIds(reader, codec, system.dispatcher());
    return allIds(live)
        .mapAsync(
            1,
            id ->
                Stages.unwrapped(
                    own.contains(id).thenApply(is -> is ? List.<String>of() : List.of(id))))
        .mapConcat(ids -> ids);
  }

  private Source<String, NotUsed> allIds(boolean live) {
    return pages(Streams.ids(), new Span(1, Long.MAX_VALUE), live)
        .mapConcat(read -> read.page().entries())
        .map(entry -> new String(entry.bytes(), StandardCharsets.UTF_8));
  }

  public Source<EventEnvelope, NotUsed> byPersistenceId(
      String persistenceId, long from, long to, boolean live) {
    return pages(Streams.events(persistenceId), new Span(Math.max(1, from), to), live)
        .mapConcat(read -> entries(persistenceId, read))
        .mapConcat(stored -> envelopes(codec.decode(persistenceId, stored), 0));
  }

  public Source<EventEnvelope, NotUsed> byTag(String tag, Offset offset, boolean live) {
    return events(runs(Streams.tag(tag), after(offset), live, EventPointer::runOf));
  }

  public <E> Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed> bySlices(
      String entityType, int minSlice, int maxSlice, Offset offset, boolean live) {
    if (minSlice < 0 || minSlice > maxSlice || maxSlice >= persistence.numberOfSlices()) {
      throw new IllegalArgumentException(
          "the slices %s to %s are no range within 0 to %s"
              .formatted(minSlice, maxSlice, persistence.numberOfSlices() - 1));
    }
    if (entityType.contains("|")) {
      throw new IllegalArgumentException("an entity type has no '|', unlike " + entityType);
    }
    long after = after(offset);
    Source<EventRun, NotUsed> runs =
        runs(Streams.slices(entityType), after, live, entry -> SliceIndex.runOf(entry, after))
            .filter(
                run -> {
                  int slice = persistence.sliceForPersistenceId(run.persistenceId());
                  return minSlice <= slice && slice <= maxSlice;
                });
    return Source.single(entityType)
        .mapAsync(1, type -> Stages.unwrapped(slices.complete(type).thenApply(done -> type)))
        .flatMapConcat(complete -> events(runs))
        .filterNot(event -> OwnIds.isOwn(event.persistenceId(), event.event()))
        .map(event -> typed(event, event.offset()));
  }

  /** The first event that the adapters make of a stored one. Only a query knows its offset. */
  public <E> CompletionStage<org.apache.pekko.persistence.query.typed.EventEnvelope<E>> load(
      String persistenceId, long sequence) {
    return Stages.unwrapped(
        stored(persistenceId, sequence)
            .thenApplyAsync(
                found ->
                    found
                        .flatMap(
                            one ->
                                envelopes(codec.decode(persistenceId, one), 0).stream().findFirst())
                        .map(event -> this.<E>typed(event, Offset.noOffset()))
                        .orElseThrow(
                            () ->
                                new NoSuchElementException(
                                    persistenceId + " has no event " + sequence)),
                system.dispatcher()));
  }

  public CompletionStage<Optional<Instant>> timestampOf(String persistenceId, long sequence) {
    return Stages.unwrapped(
        stored(persistenceId, sequence)
            .thenApplyAsync(found -> found.map(EventCodec::timeOf), system.dispatcher()));
  }

  private CompletionStage<Optional<StoredEvent>> stored(String persistenceId, long sequence) {
    return reader
        .read(Streams.events(persistenceId), sequence, sequence, 1)
        .thenApply(page -> page.entries().stream().findFirst());
  }

  /** Knows the slices, which are the same for all journals. */
  public Persistence persistence() {
    return persistence;
  }

  @SuppressWarnings("unchecked") // Pekko lets the caller name the events' type
  private <E> org.apache.pekko.persistence.query.typed.EventEnvelope<E> typed(
      EventEnvelope event, Offset offset) {
    String id = event.persistenceId();
    return new org.apache.pekko.persistence.query.typed.EventEnvelope<>(
        offset,
        id,
        event.sequenceNr(),
        Option.apply((E) event.event()),
        event.timestamp(),
        event.eventMetadata(),
        SliceIndex.entityTypeOf(id),
        persistence.sliceForPersistenceId(id));
  }

  private static long after(Offset offset) {
    return Math.min(Math.max(0, numberOf(offset)), Long.MAX_VALUE - 1);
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

  private Source<EventRun, NotUsed> runs(
      byte[] index, long after, boolean live, Function<StoredEvent, EventRun> decode) {
    return pages(index, new Span(after + 1, Long.MAX_VALUE), live)
        .mapConcat(read -> EventRun.joined(read.page().entries().stream().map(decode).toList()));
  }

  private Source<EventEnvelope, NotUsed> events(Source<EventRun, NotUsed> runs) {
    return runs.mapAsync(RUNS_AHEAD, run -> Stages.unwrapped(begin(run)))
        .flatMapConcat(pages -> pages)
        .mapConcat(
            page ->
                entries(page.first().persistenceId(), page.second()).stream()
                    .map(stored -> Pair.create(page.first(), stored))
                    .toList())
        .mapConcat(
            event ->
                envelopes(
                    codec.decode(event.first().persistenceId(), event.second()),
                    event.first().shift()));
  }

  /** The pages of a run, of which the first is read. */
  private CompletionStage<Source<Pair<EventRun, Read>, NotUsed>> begin(EventRun run) {
    byte[] stream = Streams.events(run.persistenceId());
    return next(stream, new Span(run.first(), run.last()), false)
        .thenApply(
            step -> {
              Span rest = step.first();
              Source<Pair<EventRun, Read>, NotUsed> first =
                  Source.single(Pair.create(run, step.second()));
              return rest.from() > rest.to()
                  ? first
                  : first.concat(pages(stream, rest, false).map(read -> Pair.create(run, read)));
            });
  }

  private static List<StoredEvent> entries(String persistenceId, Read read) {
    Gaps.check(persistenceId, read.span().from(), read.span().to(), read.page());
    return read.page().entries();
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
                : Stages.unwrapped(next(stream, span, live).thenApply(Optional::of)));
  }

  /** The first page of a span, and what is left of the span. */
  private CompletionStage<Pair<Span, Read>> next(byte[] stream, Span span, boolean live) {
    return reader
        .read(stream, span.from(), span.to(), batch)
        .thenCompose(page -> goOn(span, page, live));
  }

  private CompletionStage<Pair<Span, Read>> goOn(Span span, StreamReader.Page page, boolean live) {
    boolean atEnd = page.entries().isEmpty();
    long next = atEnd ? Math.max(span.from(), page.highest() + 1) : page.last() + 1;
    Span rest = new Span(next, live ? span.to() : Math.min(span.to(), page.highest()));
    CompletionStage<Pair<Span, Read>> step =
        CompletableFuture.completedFuture(Pair.create(rest, new Read(span, page)));
    return atEnd && rest.from() <= rest.to() ? Patterns.after(refresh, system, () -> step) : step;
  }
}
