package dev.troupe.tx;

/** A {@link Feed} no longer has the changes after an offset, or has never had that offset. */
public final class FeedOffsetException extends RuntimeException {
  private static final long serialVersionUID = 1;

  FeedOffsetException(String why) {
    super(why);
  }
}
