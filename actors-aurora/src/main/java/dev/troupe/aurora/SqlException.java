package dev.troupe.aurora;

/** A call has failed. Only after {@link Reason#UNKNOWN_OUTCOME} may it have committed. */
public final class SqlException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** What the caller may conclude. Later versions may add reasons at the end. */
  public enum Reason {
    /** SQLite's own error, such as bad syntax or a violated constraint; see the code. */
    SQL(1),
    /** The statement is not offered here, such as {@code ATTACH}. */
    REFUSED(23),
    /** The session's {@code cancel} or {@code close} has stopped it. */
    CANCELLED(9),
    /** It ran too long, or waited too long for other sessions. The message names the setting. */
    TIME_LIMIT(9),
    /** A statement, result or transaction is too large or too deep. The message names the limit. */
    TOO_LARGE(18),
    /** Another transaction has changed what this one has read. Roll back, and run it again. */
    CONFLICT(517),
    /** The server has rolled the transaction back. Send {@code ROLLBACK}, and run it again. */
    TRANSACTION_LOST(516),
    /** No writer or no quorum answered in time, or too many sessions or calls wait. */
    UNAVAILABLE(5),
    /** The writer was lost during a commit, which is either whole or absent. Read to find out. */
    UNKNOWN_OUTCOME(10),
    /** The file of an import or export cannot be used. The message names the cause. */
    BAD_FILE(26);

    private final int code;

    Reason(int code) {
      this.code = code;
    }
  }

  private final Reason reason;
  private final int code;

  /** With the code of SQLite that is nearest to the reason. */
  public SqlException(Reason reason, String message) {
    this(reason, reason.code, message);
  }

  /** Without a stack trace, which would show only a session's thread. */
  public SqlException(Reason reason, int code, String message) {
    super(message, null, false, false);
    this.reason = reason;
    this.code = code;
  }

  /** What the caller may conclude. */
  public Reason reason() {
    return reason;
  }

  /**
   * SQLite's extended result code, such as 2067 for {@code SQLITE_CONSTRAINT_UNIQUE}. Its low byte
   * is the primary code.
   */
  public int code() {
    return code;
  }
}
