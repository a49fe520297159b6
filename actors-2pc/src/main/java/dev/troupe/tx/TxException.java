package dev.troupe.tx;

import java.util.concurrent.CompletionException;

/** Why a transaction has not committed; only with {@link Reason#UNKNOWN_OUTCOME} it may have. */
public final class TxException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The first three are tried again, as long as there is time. */
  public enum Reason {
    /** Another transaction has won, or a site has restarted. */
    CONFLICT,
    /** A site has too many transactions. */
    BUSY,
    /** A site does not answer. */
    UNAVAILABLE,
    /** The transaction was open for longer than {@code troupe.tx.time-limit}. */
    TIMED_OUT,
    /** Over {@code troupe.tx.max-bytes}. */
    TOO_LARGE,
    /** A resource has voted No, or a site takes no such request. */
    REFUSED,
    /** The commit was asked for, and its answer has not come in time. */
    UNKNOWN_OUTCOME;

    boolean passes() {
      return this == CONFLICT || this == BUSY || this == UNAVAILABLE;
    }
  }

  private final Reason reason;

  TxException(Reason reason, String why) {
    super(why);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }

  static Throwable unwrap(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
