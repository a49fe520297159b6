package dev.troupe.aurora.session;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Calls that wait. */
final class Sql {
  static final String ENDLESS =
      "WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c) SELECT count(*) FROM c";

  private Sql() {}

  /** Begins a statement with a table {@code c(i)} of the numbers from 1. */
  static String numbers(int last) {
    return "WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c WHERE i < "
        + last
        + ") ";
  }

  /** Runs a script, and returns the rows of its last statement as text. */
  static String run(SqlSession session, String script) {
    List<SqlResult> results = await(session.executeScript(script));
    return results.get(results.size() - 1).rows().toString();
  }

  static SqlException failure(CompletionStage<?> stage) {
    try {
      throw new AssertionError("no error, but " + await(stage));
    } catch (CompletionException e) {
      assertThat(e).hasCauseInstanceOf(SqlException.class);
      return (SqlException) e.getCause();
    }
  }

  static void fails(CompletionStage<?> stage, SqlException.Reason reason, String words) {
    SqlException error = failure(stage);
    assertThat(error.reason() + " " + error.getMessage()).startsWith(reason + " ").contains(words);
  }
}
