package dev.troupe.craq;

/** A call has no answer. */
public final class CraqException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** What the caller may conclude. */
  public enum Reason {
    /** Too many calls wait on this node. This one had no effect. */
    OVERLOADED,
    /** The call has not left this node in time. It had no effect. */
    UNAVAILABLE,
    /** A write may have taken effect, or may still do so. A read says nothing about its key. */
    UNKNOWN_OUTCOME
  }

  private final Reason reason;

  /** Without a stack trace, which would show only the router's thread. */
  public CraqException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  /** What the caller may conclude. */
  public Reason reason() {
    return reason;
  }
}
