package dev.troupe.raft.typed;

/** A request to a {@link RaftRef} has ended without a reply. */
public final class RaftRequestException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The fate of the request. */
  public enum Outcome {
    /**
     * It had no effect, because its handler threw, or it is too large, or it lacks a handler, or it
     * or a command's reply or next state does not survive its serializer.
     */
    REJECTED,
    /**
     * It had no effect, because the group did not take it, or runs a version of the application
     * that cannot read it. You may repeat it.
     */
    UNAVAILABLE,
    /** The command may have been executed, or may still be, once. A repeat is a second command. */
    UNKNOWN,
    /**
     * It was executed, but its reply could not be serialized or read whole, or is no longer kept.
     */
    REPLY_LOST
  }

  private final Outcome outcome;

  RaftRequestException(Outcome outcome, String message, Throwable cause) {
    super(outcome + ": " + message, cause);
    this.outcome = outcome;
  }

  /** Says whether the request had an effect. */
  public Outcome outcome() {
    return outcome;
  }
}
