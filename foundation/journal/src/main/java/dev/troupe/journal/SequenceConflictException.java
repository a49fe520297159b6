package dev.troupe.journal;

import org.apache.pekko.annotation.InternalApi;

/**
 * An event with this sequence number (or a higher one) is stored already: two writers share one
 * persistence id, or an earlier write of unknown outcome became durable. Nothing of this write was
 * stored; recover the actor, and it sees what is there.
 *
 * <p>A durable state store says the same of a revision that does not follow the stored one.
 */
@InternalApi
public final class SequenceConflictException extends JournalException {
  private static final long serialVersionUID = 1L;

  public SequenceConflictException(String message) {
    super(message);
  }
}
