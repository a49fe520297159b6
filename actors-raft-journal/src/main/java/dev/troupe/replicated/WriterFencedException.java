package dev.troupe.replicated;

import dev.troupe.journal.JournalException;

/**
 * Another incarnation has written under this persistence id, or the actor is part of a singleton
 * that runs elsewhere now. This incarnation can store nothing any more; a recovery shows what is
 * stored.
 */
public final class WriterFencedException extends JournalException {
  private static final long serialVersionUID = 1L;

  WriterFencedException(String message) {
    super(message);
  }
}
