package dev.troupe.tx;

import java.time.Instant;
import java.util.Optional;
import org.apache.pekko.persistence.query.Offset;

/**
 * A committed change of one entity, or of one row of a table.
 *
 * @param offset a {@link Feed} goes on after it
 * @param id the entity's id, or the row's key
 * @param state after the change; empty after a deletion
 * @param time when the entity or table has stored the commit
 */
public record FeedEntry<S>(
    Offset offset, String id, Optional<S> state, TxId transaction, Instant time) {}
