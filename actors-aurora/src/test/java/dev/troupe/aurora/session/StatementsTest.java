package dev.troupe.aurora.session;

import static dev.troupe.aurora.session.Sql.fails;
import static dev.troupe.aurora.session.Sql.failure;
import static dev.troupe.aurora.session.Sql.numbers;
import static dev.troupe.aurora.session.Sql.run;
import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.SqlSession.Transaction;
import dev.troupe.testing.Await;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two sessions that share the engines of one node. */
class StatementsTest {
  private static MemoryAurora aurora;
  private final SqlSession a = aurora.client().session();
  private final SqlSession b = aurora.client().session();

  @BeforeAll
  static void start() {
    aurora = MemoryAurora.start("");
  }

  @AfterAll
  static void stop() {
    aurora.close();
  }

  @BeforeEach
  void createTable() {
    run(a, "DROP TABLE IF EXISTS t; CREATE TABLE t(id INTEGER PRIMARY KEY, v TEXT UNIQUE)");
  }

  @AfterEach
  void nothingStaysPinned() {
    a.close();
    b.close();
    Await.until(() -> aurora.volume.openSnapshots() == 0);
  }

  @Test
  void valuesOfEachTypeComeBackAsTheyWere() {
    String text = "é\0😀" + "x".repeat(20_000);
    Object[] values = {null, Long.MIN_VALUE, 0.1, text, "", new byte[] {0, -1}, new byte[0]};
    assertThat(await(a.execute("SELECT ?, ?, ?, ?, ?, ?, ?", values)).rows().get(0).toArray())
        .isEqualTo(values);
    assertThat(await(a.execute("SELECT :a, @b, $c", Map.of("a", 1, "@b", true, "c", 2f))).rows())
        .containsExactly(List.of(1L, 1L, 2.0));
    fails(a.execute("SELECT :a", Map.of("b", 1)), Reason.SQL, "no argument for the parameter :a");
    fails(a.execute("SELECT ?", "😀".substring(1)), Reason.SQL, "surrogate");
    fails(a.execute("SELECT ?, ?", 1), Reason.SQL, "2 parameters, but got 1");
  }

  @Test
  void statementsOfOneShapeKeepTheirOwnValuesNamesAndErrors() {
    run(a, "INSERT INTO t VALUES (-1, 'it''s'), (2, 007); INSERT INTO t VALUES (-3, ''), (4, 8)");
    run(a, "UPDATE t SET v = 1e+2 WHERE id = 4; UPDATE t SET v = v - 1 WHERE v = 7");
    assertThat(run(a, "SELECT id, quote(v) FROM t"))
        .isEqualTo("[[-3, ''], [-1, 'it''s'], [2, '6'], [4, '100.0']]");
    SqlResult result = await(a.execute("SELECT id = 2, 'x' FROM t WHERE id = 2 ORDER BY 1"));
    assertThat(result.columns()).extracting(SqlColumn::name).containsExactly("id = 2", "'x'");
    fails(a.execute("SELECT v FROM t WHERE = 5"), Reason.SQL, "near \"=\"");
    fails(a.execute("INSERT INTO t VALUES (5, 'a'), 6"), Reason.SQL, "near \"6\"");
    fails(a.execute("SELECT v FROM t WHERE id = 2 AND v = ?1"), Reason.SQL, "but got 0");
  }

  @Test
  void aPartialIndexServesOnlyTheValueThatItNames() {
    run(a, "INSERT INTO t VALUES (1, 'a'), (2, 'b'); ALTER TABLE t ADD state DEFAULT 1");
    run(a, "INSERT INTO t VALUES (3, 'c', 0); CREATE INDEX open ON t (v DESC) WHERE state = 1");
    // The order shows which plan has run.
    assertThat(run(a, "SELECT v FROM t WHERE state = 1")).isEqualTo("[[b], [a]]");
    assertThat(run(a, "SELECT v FROM t WHERE state = 0")).isEqualTo("[[c]]");
    assertThat(run(a, "SELECT v FROM t INDEXED BY open WHERE state = 1")).isEqualTo("[[b], [a]]");
  }

  @Test
  void resultsAndDescriptionsFollowAnotherSessionsChangeOfTheSchema() {
    SqlResult inserted = await(a.execute("INSERT INTO t(v) VALUES ('x'), ('y') RETURNING id"));
    assertThat(inserted.changes()).isEqualTo(2);
    assertThat(inserted.lastInsertRowid()).isEqualTo(2);
    assertThat(await(a.execute("SELECT * FROM t")).columns()).hasSize(2);
    run(b, "ALTER TABLE t ADD w REAL");
    SqlDescription description = await(a.describe("SELECT w, 1 AS one FROM t WHERE id IN (:i, ?)"));
    List<SqlColumn> columns = List.of(new SqlColumn("w", "REAL"), new SqlColumn("one", ""));
    assertThat(description).isEqualTo(new SqlDescription(List.of(":i", ""), columns, true, false));
    assertThat(await(a.describe("DELETE FROM t")).readOnly()).isFalse();
    assertThat(run(a, "SELECT * FROM t")).isEqualTo("[[1, x, null], [2, y, null]]");
    assertThat(run(a, "BEGIN IMMEDIATE; SELECT * FROM t; ALTER TABLE t DROP w; SELECT * FROM t"))
        .isEqualTo("[[1, x], [2, y]]");
  }

  @Test
  void anErrorHasSqlitesCodeAndLeavesTheTransactionOpen() {
    run(a, "BEGIN; INSERT INTO t VALUES (1, 'x')");
    assertThat(failure(a.execute("INSERT INTO t VALUES (2, 'x')")).code()).isEqualTo(2067);
    fails(a.execute("SELEKT 1"), Reason.SQL, "near \"SELEKT\": syntax error");
    fails(a.execute("SELECT 1; DROP TABLE t"), Reason.SQL, "more than one statement");
    fails(a.execute("BEGIN"), Reason.SQL, "within a transaction");
    assertThat(a.transaction()).isEqualTo(Transaction.OPEN);
    assertThat(run(b, "SELECT count(*) FROM t")).isEqualTo("[[0]]");
    run(a, "COMMIT");
    assertThat(run(b, "SELECT count(*) FROM t")).isEqualTo("[[1]]");
    fails(a.execute("COMMIT"), Reason.SQL, "no transaction is active");
  }

  @Test
  void manyArgumentsTakeEffectTogetherOrNotAtAll() {
    String insert = "INSERT INTO t(v) VALUES (?)";
    List<List<String>> clashing = List.of(List.of("c"), List.of("a"));
    assertThat(await(a.executeMany(insert, List.of(List.of("a"), List.of("b")))))
        .extracting(SqlResult::lastInsertRowid)
        .containsExactly(1L, 2L);
    fails(a.executeMany(insert, clashing), Reason.SQL, "UNIQUE");
    assertThat(a.transaction()).isEqualTo(Transaction.NONE);
    run(a, "BEGIN; INSERT INTO t(v) VALUES ('d')");
    fails(a.executeMany(insert, clashing), Reason.SQL, "UNIQUE");
    assertThat(run(a, "COMMIT; SELECT group_concat(v) FROM t")).isEqualTo("[[a,b,d]]");
  }

  @Test
  void aScriptKeepsTriggersWholeAndMayBeLong() {
    String script =
        """
        CREATE TRIGGER mark AFTER INSERT ON t BEGIN -- a ; in a comment
          UPDATE t SET v = CASE WHEN 1 THEN v || ';' END WHERE id = new.id; SELECT 1;
        END;; SAVEPOINT s; INSERT INTO t(v) VALUES ('it''s'); SAVEPOINT u; DELETE FROM t;
        ROLLBACK TO u; RELEASE s;
        """;
    run(a, script + "BEGIN; END;".repeat(10_000));
    assertThat(run(b, "SELECT v FROM t /* ; */")).isEqualTo("[[it's;]]");
    fails(a.executeScript("SELECT 1;\n\nSELECT\nx"), Reason.SQL, "no such column: x (at line 3)");
  }

  @Test
  void countsAndPragmasBelongToTheirSession() {
    String state = "SELECT last_insert_rowid(), changes(), total_changes(), 'a' LIKE 'A'";
    run(a, "PRAGMA case_sensitive_like = ON; INSERT INTO t VALUES (6, 'x'), (7, 'y')");
    assertThat(run(b, state)).isEqualTo("[[0, 0, 0, 1]]");
    assertThat(run(b, "BEGIN IMMEDIATE; " + state)).isEqualTo("[[0, 0, 0, 1]]");
    run(b, "INSERT INTO t VALUES (8, 'z'); COMMIT");
    assertThat(run(a, state)).isEqualTo("[[7, 2, 2, 0]]");

    run(a, "CREATE TABLE child(p REFERENCES t)");
    fails(a.execute("INSERT INTO child VALUES (99)"), Reason.SQL, "FOREIGN KEY");
    run(b, "PRAGMA foreign_keys = OFF; INSERT INTO child VALUES (99); DELETE FROM child");
    run(a, "BEGIN; PRAGMA defer_foreign_keys = ON; INSERT INTO child VALUES (99)");
    fails(a.execute("COMMIT"), Reason.SQL, "FOREIGN KEY");
    assertThat(run(a, "ROLLBACK; PRAGMA defer_foreign_keys")).isEqualTo("[[0]]");
    assertThat(run(a, "DROP TABLE child; PRAGMA foreign_keys")).isEqualTo("[[1]]");
    assertThat(run(b, "PRAGMA foreign_keys")).isEqualTo("[[0]]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ATTACH 'other.db' AS other",
        "; /* */ attach ':memory:' AS other",
        "VACUUM main INTO 'copy.db'",
        "PRAGMA journal_mode = WAL",
        "PRAGMA main.\"page_size\"(512)",
        "PRAGMA writable_schema = ON",
        "PRAGMA temp_store_directory = '.'",
        "PRAGMA temp.user_version = 1",
        "EXPLAIN PRAGMA foreign_keys = ON",
        "CREATE TEMP TABLE x(a)",
        "CREATE TABLE IF NOT EXISTS [TEMP].x(a)",
        "CREATE VIRTUAL TABLE 'temp' . x USING fts5(a)",
        "ANALYZE temp",
        "ANALYZE sqlite_temp_master"
      })
  void whatWouldReachAFileOrAnotherSessionIsRefused(String sql) {
    fails(a.execute(sql), Reason.REFUSED, "");
    fails(a.describe(sql), Reason.REFUSED, "");
  }

  @Test
  void noFunctionLoadsCode() {
    assertThat(failure(a.execute("SELECT load_extension('x')")).reason()).isEqualTo(Reason.SQL);
    fails(a.execute("SELECT fts3_tokenizer('x', ?)", new byte[4]), Reason.SQL, "not available");
  }

  @Test
  @Tag("slow")
  void onlyChangedBytesBecomeRedoAndARollbackMakesNone() {
    run(a, numbers(2500) + "INSERT INTO t SELECT i, printf('%600d', i) FROM c");
    long before = aurora.volume.redoBytes();
    run(a, "BEGIN; UPDATE t SET v = v || 'more than the cache holds'; ROLLBACK");
    fails(a.execute("UPDATE t SET v = iif(id < 2499, v || '!', 'same')"), Reason.SQL, "UNIQUE");
    assertThat(aurora.volume.redoBytes()).isEqualTo(before);
    run(a, "PRAGMA user_version = 3");
    assertThat(aurora.volume.redoBytes() - before).isBetween(1L, 40L);

    run(a, "DELETE FROM t WHERE id > 10; VACUUM");
    assertThat(aurora.volume.pagesInUse()).isLessThan(30);
    assertThat(run(b, "PRAGMA integrity_check")).isEqualTo("[[ok]]");
  }

  @Test
  void searchJsonTimeAndChanceWork() {
    run(a, "CREATE VIRTUAL TABLE f USING fts5(body); INSERT INTO f VALUES ('quorum of six')");
    assertThat(run(b, "SELECT count(*) FROM f('six')")).isEqualTo("[[1]]");
    run(a, "INSERT INTO f VALUES ('six copies')");
    assertThat(run(b, "SELECT count(*), '[5]' ->> 0, date() > '2020' FROM f('six')"))
        .isEqualTo("[[2, 5, 1]]");
    run(a, "DROP TABLE f");
  }

  @Test
  void aReadingTransactionKeepsItsSnapshot_10_2() {
    assertThat(run(a, "BEGIN; SELECT count(*) FROM t")).isEqualTo("[[0]]");
    run(b, "INSERT INTO t VALUES (1, 'x'); ALTER TABLE t ADD w; SELECT w FROM t");
    assertThat(run(a, "SELECT count(*) FROM t")).isEqualTo("[[0]]");
    fails(a.execute("SELECT w FROM t"), Reason.SQL, "no such column");
    assertThat(run(a, "COMMIT; SELECT count(*) FROM t")).isEqualTo("[[1]]");
  }

  @Test
  void aTransactionMayBeginToWriteOnlyIfWhatItHasReadStillHolds_10_2() {
    run(a, "BEGIN; SELECT v, x'01' FROM t WHERE id = 1");
    run(b, "INSERT INTO t VALUES (2, 'elsewhere')");
    run(a, "INSERT INTO t VALUES (1, 'x'); COMMIT");

    run(a, "BEGIN; SELECT v FROM t WHERE id = 1");
    run(b, "UPDATE t SET v = 'y' WHERE id = 1");
    fails(a.execute("UPDATE t SET v = 'lost update' WHERE id = 1"), Reason.CONFLICT, "again");
    fails(a.execute("SELECT 1"), Reason.TRANSACTION_LOST, "until ROLLBACK");
    assertThat(run(a, "ROLLBACK; SELECT v FROM t WHERE id = 1")).isEqualTo("[[y]]");
  }

  @Test
  void theTurnPassesOnBeforeACommitIsDurableButNoReaderSeesIt_10_9() {
    aurora.volume.hold();
    var first = a.execute("INSERT INTO t VALUES (1, 'x')").toCompletableFuture();
    Await.until(() -> aurora.volume.undurableCommits() == 1);
    var second = b.execute("INSERT INTO t VALUES (2, 'x')").toCompletableFuture();
    Await.until(() -> aurora.volume.undurableCommits() == 2);
    assertThat(run(aurora.client().session(), "SELECT count(*) FROM t")).isEqualTo("[[0]]");
    assertThat(first).isNotDone();
    assertThat(second).as("an error that rests on the first commit").isNotDone();
    aurora.volume.release();
    assertThat(await(first).changes()).isEqualTo(1);
    fails(second, Reason.SQL, "UNIQUE");
  }

  @Test
  void libsqlsReadOnlyTransactionRefusesWrites() {
    run(a, "BEGIN TRANSACTION READONLY");
    assertThat(failure(a.execute("INSERT INTO t VALUES (1, 'x')")).code()).isEqualTo(8);
    assertThat(run(a, "COMMIT; INSERT INTO t VALUES (2, 'x'); SELECT id FROM t"))
        .isEqualTo("[[2]]");
  }

  @Test
  void closingASessionRollsBackAndPassesTheTurnOn() {
    run(a, "BEGIN; INSERT INTO t VALUES (1, 'a')");
    var waiting = b.execute("INSERT INTO t VALUES (1, 'b')");
    a.close();
    await(waiting);
    assertThat(run(b, "SELECT v FROM t")).isEqualTo("[[b]]");
    fails(a.execute("SELECT 1"), Reason.CANCELLED, "closed");
  }
}
