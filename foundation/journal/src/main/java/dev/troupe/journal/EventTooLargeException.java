package dev.troupe.journal;

import org.apache.pekko.annotation.InternalApi;

/**
 * One atomic write is larger than a write-ahead segment can hold ({@code
 * troupe.journal.segment-bytes}). Pekko reports it to the actor as rejected; nothing was stored.
 *
 * <p>A segment of the local journal keeps an eighth for itself, at most 64 KiB.
 */
public final class EventTooLargeException extends JournalException {
  private static final long serialVersionUID = 1L;

  @InternalApi
  public EventTooLargeException(String message) {
    super(message);
  }

  @InternalApi
  public EventTooLargeException(long bytes, long most, String setting) {
    super(
        "an atomic write of " + bytes + " bytes or more; the most is " + most + ", by " + setting);
  }
}
