package dev.troupe.tx;

import dev.troupe.net.Failures;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import org.apache.pekko.annotation.InternalApi;

/** Why a transaction has not committed; only with {@link Reason#UNKNOWN_OUTCOME} it may have. */
public final class TxException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private static final int MAX_CAUSES = 8;
  private static final int MAX_CHARACTERS = 500;

  /** The first three are tried again, as long as there is time. */
  public enum Reason {
    /** Another transaction has won, or a site has restarted. */
    CONFLICT,
    /** A site has too many transactions. */
    BUSY,
    /** A site does not answer, or an entity needs another version of the application than this. */
    UNAVAILABLE,
    /** The transaction was open for longer than {@code troupe.tx.time-limit}. */
    TIMED_OUT,
    /** Over {@code troupe.tx.max-bytes}. */
    TOO_LARGE,
    /** A resource has voted No, an entity has refused a change, or a site takes no such request. */
    REFUSED,
    /** The commit was asked for, and its answer has not come in time. */
    UNKNOWN_OUTCOME;

    @InternalApi
    public boolean passes() {
      return this == CONFLICT || this == BUSY || this == UNAVAILABLE;
    }
  }

  private final Reason reason;
  private Throwable refusal;
  private boolean outdated;

  @InternalApi
  public TxException(Reason reason, String why) {
    super(why);
    this.reason = reason;
  }

  /**
   * @param thrown by an entity's rule; null for any other refusal
   */
  static TxException refused(String why, Throwable thrown) {
    TxException refused = new TxException(Reason.REFUSED, why);
    refused.refusal = thrown;
    refused.initCause(thrown);
    return refused;
  }

  /** Another process may do better, but no further attempt of this one. */
  @InternalApi
  public static TxException outdated(String why, Throwable cause) {
    TxException outdated = new TxException(Reason.UNAVAILABLE, why);
    outdated.outdated = true;
    outdated.initCause(cause);
    return outdated;
  }

  @InternalApi
  public boolean passes() {
    return reason.passes() && !outdated;
  }

  /**
   * Gives the exception by which an entity's rule has refused its change, if it is of this type.
   */
  public <X extends Throwable> Optional<X> refusal(Class<X> type) {
    return Optional.ofNullable(refusal).filter(type::isInstance).map(type::cast);
  }

  public Reason reason() {
    return reason;
  }

  /** The failure and its causes as text for a message. A driver has the reason in the last. */
  @InternalApi
  public static String describe(Throwable failure) {
    StringBuilder text = new StringBuilder();
    causes(Failures.cause(failure))
        .map(TxException::line)
        .forEach(
            line -> {
              if (text.indexOf(line) < 0) {
                text.append(text.isEmpty() ? "" : "; caused by ").append(line);
              }
            });
    return text.toString();
  }

  private static String line(Throwable failure) {
    String text = failure instanceof TxException ? failure.getMessage() : failure.toString();
    String code = failure instanceof XAException xa ? " (XA error " + xa.errorCode + ")" : "";
    return text.substring(0, Math.min(text.length(), MAX_CHARACTERS)) + code;
  }

  @InternalApi
  public static Stream<String> sqlStates(Throwable failure) {
    return causes(failure)
        .map(cause -> cause instanceof SQLException sql ? sql.getSQLState() : null)
        .filter(Objects::nonNull);
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }
}
