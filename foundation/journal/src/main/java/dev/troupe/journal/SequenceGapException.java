package dev.troupe.journal;

import org.apache.pekko.annotation.InternalApi;

/** A write would leave sequence numbers out, or a read has found that events are missing. */
@InternalApi
public final class SequenceGapException extends JournalException {
  private static final long serialVersionUID = 1L;

  /** The events {@code from} to {@code to}, both included, are not there. */
  public SequenceGapException(String persistenceId, long from, long to, String consequence) {
    super(
        (from == to ? "event " + from : "events " + from + " to " + to)
            + " of "
            + persistenceId
            + (from == to ? " is" : " are")
            + " missing: "
            + consequence);
  }
}
