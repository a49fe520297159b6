package dev.troupe.tx.xa;

/** A branch has not ended as it was told, or may not have. Asking again changes nothing. */
public final class HeuristicException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The message becomes {@code HeuristicOutcome.what}. */
  HeuristicException(String what) {
    super(what);
  }
}
