package dev.troupe.aurora.session;

import static dev.troupe.aurora.session.Sql.fails;
import static dev.troupe.aurora.session.Sql.numbers;
import static dev.troupe.aurora.session.Sql.run;
import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.aurora.SqlCursor;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlSession;
import dev.troupe.testing.Await;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results of many batches, at the writer n1 and through n2. */
class StreamingTest {
  private static final String ROWS = "SELECT i, zeroblob(1000) FROM c";
  private static MemoryAurora aurora;

  @BeforeAll
  static void start() {
    aurora =
        MemoryAurora.start(
            2,
            """
        troupe.aurora.sql { max-result-bytes = 64 KiB, statement-timeout = 1 h, wait-timeout = 1 h, silent-after = 1 h }
        troupe.disk { kept-free = 0, max-bytes.aurora-scratch = 2 MiB }
        """);
  }

  @AfterAll
  static void stop() {
    aurora.close();
  }

  @AfterEach
  void nothingStaysHeld() {
    Await.until(
        () ->
            aurora.volume.openSnapshots() == 0 && LargeTransactionsTest.scratchBytes(aurora) == 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void aResultBeyondTheDiskBudgetWaitsForItsClient(String node) {
    try (SqlSession session = aurora.node(node).client().session()) {
      SqlCursor cursor = await(session.stream(numbers(5000) + ROWS, List.of()));
      Await.until(() -> LargeTransactionsTest.scratchBytes(aurora) == 2 << 20);
      assertThat(run(session, "SELECT 1")).isEqualTo("[[1]]");
      assertThat(count(cursor)).isEqualTo(5000);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"BEGIN", "BEGIN IMMEDIATE"})
  void aCursorKeepsItsRowsWhileItsTransactionGoesOn(String begin) {
    try (SqlSession session = aurora.node("n2").client().session()) {
      run(session, "CREATE TABLE t AS " + numbers(500) + ROWS + "; " + begin);
      SqlCursor cursor = await(session.stream("SELECT * FROM t", List.of()));
      run(session, "DROP TABLE t; COMMIT");
      assertThat(count(cursor)).isEqualTo(500);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void anEndlessResultBeginsAndEndsWithItsSession(String node) {
    SqlSession session = aurora.node(node).client().session();
    SqlCursor cursor = await(session.stream(numbers(Integer.MAX_VALUE) + ROWS, List.of()));
    assertThat(await(cursor.next()).rows()).isNotEmpty();
    session.close();
    fails(cursor.next(), Reason.CANCELLED, "");
  }

  @Test
  void aLateErrorIsNoEnd() {
    try (SqlSession session = aurora.node("n2").client().session()) {
      String query = numbers(500) + ROWS + " WHERE json(iif(i < 500, 1, '{'))";
      assertThatThrownBy(() -> count(await(session.stream(query, List.of()))))
          .hasMessageContaining("malformed JSON");
    }
  }

  private static long count(SqlCursor cursor) {
    long count = 0;
    while (cursor.hasMore()) {
      for (List<Object> row : await(cursor.next()).rows()) {
        assertThat(row.get(0)).isEqualTo(++count);
      }
    }
    return count;
  }
}
