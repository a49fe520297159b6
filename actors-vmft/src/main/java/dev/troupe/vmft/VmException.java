package dev.troupe.vmft;

/** A call of {@link Guests} has failed. The message is one line for people. */
public final class VmException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** What the caller may conclude. */
  public enum Reason {
    /** No guest has this name. */
    NOT_FOUND,
    /** The program cannot run here. */
    BAD_PROGRAM,
    /** The call does not fit: a name or port is taken, a limit is met, or a node is unknown. */
    REFUSED,
    /** The awaited guest has exited or failed. */
    ENDED,
    /** No answer has come in time. A change may have taken effect, or may still do so. */
    UNAVAILABLE
  }

  private final Reason reason;

  /** Without a stack trace, which would show only an actor's thread. */
  public VmException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  /** What the caller may conclude. */
  public Reason reason() {
    return reason;
  }
}
