package dev.troupe.replicated;

import dev.troupe.journal.JournalException;

/** No majority of the group has answered in time. The outcome of a write is unknown. */
public final class GroupUnavailableException extends JournalException {
  private static final long serialVersionUID = 1L;

  GroupUnavailableException(String message) {
    super(message);
  }
}
