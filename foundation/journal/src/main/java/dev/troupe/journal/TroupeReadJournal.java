package dev.troupe.journal;

import dev.troupe.journal.query.Queries;
import dev.troupe.journal.stream.StreamReader;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.PersistenceIdsQuery;
import org.apache.pekko.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventTimestampQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.LoadEventQuery;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Pekko's standard queries: {@code PersistenceQuery.get(system).getReadJournalFor(
 * TroupeReadJournal.class, TroupeReadJournal.IDENTIFIER)}.
 *
 * <p>The events of a tag come in the order in which they were stored, the same in every query.
 * Their offsets are {@link Offset#sequence}, and a query goes on after the offset that it is given.
 * Deleted events are left out. A {@code current} query ends with what was stored when it began to
 * read.
 *
 * <p>The same holds for the events of an entity type, by slices. Only those that were stored before
 * the type's first query come entity by entity, and not in the order in which they were stored.
 *
 * <p>An offset by slices is valid for any range of slices. Ids without a {@code |} have the type
 * {@code ""}. {@code persistenceIds} also lists ids whose events are all deleted. It leaves out
 * those of Troupe's own systems, as the queries by slices do.
 */
public final class TroupeReadJournal
    implements PersistenceIdsQuery,
        CurrentPersistenceIdsQuery,
        EventsByPersistenceIdQuery,
        CurrentEventsByPersistenceIdQuery,
        EventsByTagQuery,
        CurrentEventsByTagQuery,
        EventsBySliceQuery,
        CurrentEventsBySliceQuery,
        EventTimestampQuery,
        LoadEventQuery {
  /**
   * The plugin id. It reads the replicated journal if that is the default, and else the local one.
   */
  public static final String IDENTIFIER = "troupe.read-journal";

  private final Queries queries;

  @InternalApi
  public TroupeReadJournal(Queries queries) {
    this.queries = queries;
  }

  @InternalApi
  public StreamReader reader() {
    return queries.reader();
  }

  @Override
  public Source<String, NotUsed> persistenceIds() {
    return queries.persistenceIds(true);
  }

  @Override
  public Source<String, NotUsed> currentPersistenceIds() {
    return queries.persistenceIds(false);
  }

  @Override
  public Source<EventEnvelope, NotUsed> eventsByPersistenceId(
      String persistenceId, long from, long to) {
    return queries.byPersistenceId(persistenceId, from, to, true);
  }

  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
      String persistenceId, long from, long to) {
    return queries.byPersistenceId(persistenceId, from, to, false);
  }

  @Override
  public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
    return queries.byTag(tag, offset, true);
  }

  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
    return queries.byTag(tag, offset, false);
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed> eventsBySlices(
          String entityType, int minSlice, int maxSlice, Offset offset) {
    return queries.<E>bySlices(entityType, minSlice, maxSlice, offset, true);
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed>
          currentEventsBySlices(String entityType, int minSlice, int maxSlice, Offset offset) {
    return queries.<E>bySlices(entityType, minSlice, maxSlice, offset, false);
  }

  @Override
  public int sliceForPersistenceId(String persistenceId) {
    return queries.persistence().sliceForPersistenceId(persistenceId);
  }

  @Override
  public List<Pair<Integer, Integer>> sliceRanges(int numberOfRanges) {
    return queries.persistence().getSliceRanges(numberOfRanges);
  }

  @Override
  public CompletionStage<Optional<Instant>> timestampOf(String persistenceId, long sequenceNr) {
    return queries.timestampOf(persistenceId, sequenceNr);
  }

  /** The envelope has no offset. Fails with NoSuchElementException if there is no such event. */
  @Override
  public <E>
      CompletionStage<org.apache.pekko.persistence.query.typed.EventEnvelope<E>> loadEnvelope(
          String persistenceId, long sequenceNr) {
    return queries.load(persistenceId, sequenceNr);
  }
}
