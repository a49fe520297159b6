package dev.troupe.aurora.session;

import static dev.troupe.aurora.session.Sql.ENDLESS;
import static dev.troupe.aurora.session.Sql.fails;
import static dev.troupe.aurora.session.Sql.numbers;
import static dev.troupe.aurora.session.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.SqlSession.Transaction;
import dev.troupe.testing.Await;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Statements that are endless, too deep or too large, and clients that fall asleep. */
@Tag("slow")
class LimitsTest {
  /** One instruction of SQLite that compares 10^12 bytes. */
  private static final String ENDLESS_FUNCTION =
      "SELECT instr(printf('%.2000000c', 'a'), printf('%.1000000c', 'a') || 'b')";

  private MemoryAurora aurora;
  private SqlSession a;
  private SqlSession b;

  private void start(String settings) {
    aurora = MemoryAurora.start("troupe.aurora.sql { " + settings + " }");
    a = aurora.client().session();
    b = aurora.client().session();
  }

  @AfterEach
  void stop() {
    aurora.close();
  }

  @Test
  void anEndlessStatementEndsAtItsLimit() {
    start("statement-timeout = 300 ms");
    String limit = "300 ms (troupe.aurora.sql.statement-timeout)";
    fails(a.execute(ENDLESS), Reason.TIME_LIMIT, limit);
    fails(a.execute(ENDLESS_FUNCTION), Reason.TIME_LIMIT, limit);
    fails(a.execute("CREATE TABLE t AS " + ENDLESS), Reason.TIME_LIMIT, limit);
    assertThat(aurora.volume.redoBytes()).isZero();
  }

  @Test
  void endlessQueriesLeaveAnEngineForOthersAndCanBeCancelled() {
    start("statement-timeout = 1 h, wait-timeout = 1 h");
    List<SqlSession> hogs = Stream.generate(aurora.client()::session).limit(5).toList();
    var endless =
        hogs.stream()
            .map(it -> it.execute(it == hogs.get(0) ? ENDLESS_FUNCTION : ENDLESS))
            .toList();
    for (int i = 0; i < 3; i++) {
      assertThat(run(a, "PRAGMA user_version = " + i + "; PRAGMA user_version"))
          .isEqualTo("[[" + i + "]]");
    }
    assertThat(endless).noneMatch(it -> it.toCompletableFuture().isDone());
    hogs.forEach(SqlSession::cancel);
    endless.forEach(it -> fails(it, Reason.CANCELLED, "cancelled"));
    assertThat(run(hogs.get(0), "SELECT 1")).isEqualTo("[[1]]");
    Await.until(() -> aurora.volume.openSnapshots() == 0);
  }

  @Test
  void aCancelledWriteTakesItsTransactionWithItButACancelledWaitDoesNot() {
    start("");
    run(a, "CREATE TABLE t(n); BEGIN; INSERT INTO t VALUES (1)");
    run(b, "BEGIN; SELECT * FROM t");
    var waiting = b.execute("INSERT INTO t VALUES (2)");
    Await.until(() -> aurora.node("n1").counters().waitingToWrite() == 1);
    b.cancel();
    fails(waiting, Reason.CANCELLED, "");
    var endless = a.execute("INSERT INTO t " + ENDLESS);
    a.cancel();
    fails(endless, Reason.CANCELLED, "");
    fails(a.execute("COMMIT"), Reason.TRANSACTION_LOST, "");
    assertThat(a.transaction()).isEqualTo(Transaction.NONE);
    run(b, "INSERT INTO t VALUES (3); COMMIT");
    assertThat(run(a, "SELECT * FROM t")).isEqualTo("[[3]]");
  }

  @Test
  void whatIsTooLargeNamesItsLimitAndChangesNothing() {
    start("max-result-bytes = 1 MiB, max-statement-bytes = 64 KiB, read-memory = 32 MiB");
    run(a, "CREATE TABLE t(n)");
    String result = "1 MiB (troupe.aurora.sql.max-result-bytes)";
    String large = numbers(100) + "SELECT zeroblob(500000) || i FROM c";
    fails(a.execute(large), Reason.TOO_LARGE, result);
    fails(a.execute("SELECT randomblob(2000000)"), Reason.TOO_LARGE, result);
    fails(
        a.execute("INSERT INTO t VALUES (1), (2), (3) RETURNING zeroblob(500000)"),
        Reason.TOO_LARGE,
        result);
    fails(a.execute("SELECT 1" + ", 1".repeat(2000)), Reason.SQL, "too many columns");
    fails(a.execute("SELECT ?", new byte[65_536]), Reason.TOO_LARGE, "max-statement-bytes");
    String wide = "SELECT length(max(''" + ", randomblob(1000000)".repeat(40) + "))";
    fails(a.execute(wide), Reason.TOO_LARGE, "32 MiB (troupe.aurora.sql.read-");
    run(a, "BEGIN");
    fails(a.execute("INSERT INTO t VALUES (randomblob(2000000))"), Reason.TOO_LARGE, result);
    assertThat(a.transaction()).isEqualTo(Transaction.FAILED);
    assertThat(run(b, "INSERT INTO t VALUES (4); SELECT * FROM t")).isEqualTo("[[4]]");
  }

  @Test
  void whatIsTooDeepGetsAnErrorAndTheEngineGoesOn() {
    start("");
    assertThat(run(a, "SELECT 1" + "+1".repeat(990))).isEqualTo("[[991]]");
    assertThat(run(a, "SELECT json_valid('" + "[".repeat(990) + "]".repeat(990) + "')"))
        .isEqualTo("[[1]]");
    assertThat(run(a, "SELECT " + "abs(".repeat(990) + "1" + ")".repeat(990))).isEqualTo("[[1]]");
    fails(a.execute("SELECT 1" + "+1".repeat(1001)), Reason.TOO_LARGE, "maximum depth 1000");
    String nested = "SELECT * FROM (".repeat(20_000) + "SELECT 1" + ")".repeat(20_000);
    fails(a.execute(nested), Reason.TOO_LARGE, "");
    fails(a.execute("CREATE TABLE t AS " + nested), Reason.TOO_LARGE, "");
    assertThat(run(b, "CREATE TABLE t AS SELECT 5; SELECT * FROM t")).isEqualTo("[[5]]");
  }

  @Test
  void anIdleWriterLosesItsTurnWhenAnotherWaits() {
    start("idle-writer = 1 ms");
    run(a, "CREATE TABLE t(n); BEGIN; INSERT INTO t VALUES (1)");
    assertThat(run(b, "INSERT INTO t VALUES (2); SELECT * FROM t")).isEqualTo("[[2]]");
    fails(a.execute("INSERT INTO t VALUES (3)"), Reason.TRANSACTION_LOST, "sql.idle-writer");
    fails(a.execute("INSERT INTO t VALUES (4)"), Reason.TRANSACTION_LOST, "until ROLLBACK");
    assertThat(run(a, "ROLLBACK; SELECT * FROM t")).isEqualTo("[[2]]");
  }

  @Test
  void oneRowCannotFillTheHeap() {
    start("");
    fails(
        a.execute("SELECT ?1" + ", ?1".repeat(1999), new byte[4 << 20]),
        Reason.TOO_LARGE,
        "max-result-bytes");
  }

  @Test
  void aBusyWriterLosesItsTurnToo() {
    start("max-turn = 1 ms, idle-writer = 1 h");
    run(a, "CREATE TABLE t(n); BEGIN; INSERT INTO t VALUES (1)");
    assertThat(run(b, "INSERT INTO t VALUES (2); SELECT * FROM t")).isEqualTo("[[2]]");
    fails(a.execute("COMMIT"), Reason.TRANSACTION_LOST, "sql.max-turn");
  }

  @Test
  void anIdleReaderLosesItsSnapshot() {
    start("idle-transaction = 1 ms");
    run(a, "BEGIN; SELECT 1");
    Await.until(() -> aurora.volume.openSnapshots() == 0);
    fails(a.execute("SELECT 1"), Reason.TRANSACTION_LOST, "sql.idle-transaction");
  }

  @Test
  void waitsAndSessionsAreLimited() {
    start("wait-timeout = 1 ms, max-active-sessions = 2, unavailable-after = 1 ms");
    run(a, "BEGIN IMMEDIATE");
    fails(b.execute("CREATE TABLE t(n)"), Reason.TIME_LIMIT, "sql.wait-timeout");
    run(b, "BEGIN; SELECT 1");
    fails(aurora.client().session().execute("SELECT 1"), Reason.UNAVAILABLE, "max-active-sessions");
  }
}
