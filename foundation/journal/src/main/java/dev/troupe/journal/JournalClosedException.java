package dev.troupe.journal;

import org.apache.pekko.annotation.InternalApi;

/** The store was closed with its ActorSystem. The outcome of a write in flight is unknown. */
@InternalApi
public final class JournalClosedException extends JournalException {
  private static final long serialVersionUID = 1L;

  public JournalClosedException(String message) {
    super(message);
  }
}
