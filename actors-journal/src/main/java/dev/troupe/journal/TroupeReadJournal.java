package dev.troupe.journal;

import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.PersistenceIdsQuery;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Pekko's standard queries: {@code PersistenceQuery.get(system).getReadJournalFor(
 * TroupeReadJournal.class, TroupeReadJournal.IDENTIFIER)}.
 *
 * <p>The events of a tag come in the order in which they were stored, the same in every query.
 * Their offsets are {@link Offset#sequence}, and a query goes on after the offset that it is given.
 * Deleted events are left out. A {@code current} query ends with what was stored when it began to
 * read.
 */
public final class TroupeReadJournal
    implements PersistenceIdsQuery,
        CurrentPersistenceIdsQuery,
        EventsByPersistenceIdQuery,
        CurrentEventsByPersistenceIdQuery,
        EventsByTagQuery,
        CurrentEventsByTagQuery {
  /** The plugin id of the queries of the local journal. */
  public static final String IDENTIFIER = "troupe.read-journal";

  private final Queries queries;

  TroupeReadJournal(Queries queries) {
    this.queries = queries;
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
}
