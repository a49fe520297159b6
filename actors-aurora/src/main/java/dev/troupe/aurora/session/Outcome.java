package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlResult;
import dev.troupe.kryo.Growing;
import java.util.List;

/** How a {@link Call} has ended. */
sealed interface Outcome {
  /** An outcome that gives the session's next context. */
  sealed interface Answer extends Outcome {
    Context context();

    Answer with(Context next);
  }

  /**
   * It has a description only if that was asked for, and then no results.
   *
   * @param spool the number of the {@link Spool} with the rest of the result, or 0
   */
  @Growing
  record Done(Context context, List<SqlResult> results, SqlDescription description, long spool)
      implements Answer {
    Done(Context context, List<SqlResult> results, SqlDescription description) {
      this(context, results, description, 0);
    }

    Done(Context context, List<SqlResult> results) {
      this(context, results, null);
    }

    @Override
    public Done with(Context next) {
      return new Done(next, results, description, spool);
    }
  }

  @Growing
  record Failure(Context context, SqlException.Reason reason, int code, String message)
      implements Answer {
    Failure(Context context, SqlException error) {
      this(context, error.reason(), error.code(), error.getMessage());
    }

    @Override
    public Failure with(Context next) {
      return new Failure(next, reason, code, message);
    }
  }

  /**
   * The node cannot serve the call now. Nothing was written, and the node holds no transaction.
   *
   * @param reads what the transaction has read, for the node that goes on with it; or null
   */
  @Growing
  record NotNow(String why, ReadSet reads) implements Outcome {}

  /** The link has broken. If the call was sent, it may have run. */
  record Lost(String why, boolean sent) implements Outcome {}
}
