package dev.troupe.journal;

import org.apache.pekko.annotation.InternalApi;

/** Another process, or another ActorSystem of this one, has the data folder open. */
@InternalApi
public final class JournalLockedException extends JournalException {
  private static final long serialVersionUID = 1L;

  public JournalLockedException(String message) {
    super(message);
  }
}
