package dev.troupe.aurora.volume;

/** The volume could not do what was asked. */
public final class VolumeException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** What the caller may conclude. Only {@link #UNKNOWN_OUTCOME} leaves a write in doubt. */
  public enum Reason {
    /** This node is not the writer, or no longer the one that began the transaction. */
    NOT_WRITER,
    /** Fewer than four segments of a group take writes: they are away, or their disks are full. */
    NO_QUORUM,
    /** Another transaction has committed since this one began. */
    CONFLICT,
    /** The transaction has more redo than the limit allows. */
    TOO_LARGE,
    /** The segments have merged past the read point, to keep their redo bounded. */
    SNAPSHOT_TOO_OLD,
    /** No answer came in time. */
    UNAVAILABLE,
    /** The commit may be durable, may become so, or may be lost as a whole. */
    UNKNOWN_OUTCOME
  }

  private final Reason reason;

  /** Without a stack trace, which would show only an actor's thread. */
  public VolumeException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  /** What the caller may conclude. */
  public Reason reason() {
    return reason;
  }
}
