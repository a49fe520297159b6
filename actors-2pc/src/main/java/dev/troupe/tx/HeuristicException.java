package dev.troupe.tx;

/** A branch has not ended as it was told, or may not have. Asking again changes nothing. */
final class HeuristicException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The message becomes {@link HeuristicOutcome#what}. */
  HeuristicException(String what) {
    super(what);
  }
}
