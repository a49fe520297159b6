package dev.troupe.journal;

import org.apache.pekko.annotation.InternalApi;

/**
 * More bytes wait for the disk than {@code troupe.journal.queue-bytes} allows. Nothing of this
 * write was stored.
 */
@InternalApi
public final class JournalOverloadedException extends JournalException {
  private static final long serialVersionUID = 1L;

  public JournalOverloadedException(String message) {
    super(message);
  }
}
