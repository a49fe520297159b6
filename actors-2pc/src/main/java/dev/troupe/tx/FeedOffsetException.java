package dev.troupe.tx;

/** Refuses an offset that is older than the changes of a {@link Feed}, or lies beyond them. */
public final class FeedOffsetException extends RuntimeException {
  private static final long serialVersionUID = 1;

  FeedOffsetException(String why) {
    super(why);
  }
}
