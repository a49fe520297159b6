package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.postgres.PostgresPortTest.assertState;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.aurora.port.Ports;
import dev.troupe.aurora.session.MemoryAurora;
import dev.troupe.net.users.Users;
import java.io.OutputStream;
import java.io.StringReader;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** PostgreSQL's own driver in front of the real engine. */
@Timeout(120)
class PgjdbcTest {
  private static MemoryAurora aurora;
  private static PostgresPort port;

  private Connection db;
  private Statement sql;

  @BeforeAll
  static void start() throws Exception {
    aurora = MemoryAurora.start("");
    port =
        new PostgresPort(
            PortState.of(aurora.client(), new Users(), Ports.settings(""), () -> true), 0);
  }

  @AfterAll
  static void stop() {
    port.close();
    aurora.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    db = PostgresPortTest.connect(port, "db");
    sql = db.createStatement();
    sql.execute("DROP TABLE IF EXISTS child, t");
    sql.execute(
        "CREATE TABLE t (id INTEGER PRIMARY KEY, a TEXT NOT NULL DEFAULT '' CHECK (a != '!'))");
  }

  @AfterEach
  void close() throws SQLException {
    db.close();
  }

  @Test
  @Tag("slow")
  void aResultBeyondOneAnswerStreams() throws Exception {
    String endless =
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i, ?1 FROM n";
    String rows = endless.replace("?1", "'" + "x".repeat(100_000) + "' AS text");
    CopyManager copy = db.unwrap(PGConnection.class).getCopyAPI();
    assertThat(
            copy.copyOut(
                "COPY (" + rows + " LIMIT 200) TO STDOUT", OutputStream.nullOutputStream()))
        .isEqualTo(200);

    db.setAutoCommit(false);
    sql.setFetchSize(7);
    ResultSet cursor = sql.executeQuery(rows + " LIMIT 400");
    for (int i = 1; i <= 200; i++) {
      assertThat(cursor.next()).isTrue();
      assertThat(cursor.getInt(1)).isEqualTo(i);
    }
    db.commit();
    assertThat(values(sql.executeQuery("SELECT 1"))).containsExactly(1L);
  }

  @Test
  void anAddedPrimaryKeyRefusesNullAndRepeats() throws SQLException {
    String add = "ALTER TABLE child ADD PRIMARY KEY (n, \"the day\", twice)";
    sql.execute(
        "CREATE TABLE child (n INT, \"the day\" DATE, price NUMERIC(5, 2), twice AS (n * 2))");
    sql.execute("INSERT INTO child VALUES (1, '2024-01-02', 1), (2, NULL, 1)");
    assertState("23502", () -> sql.execute(add));
    assertThat(values("SELECT name FROM sqlite_schema WHERE name LIKE 'child_%'")).isEmpty();

    sql.execute("DELETE FROM child WHERE n = 2");
    sql.execute(add);
    assertState("23502", () -> sql.execute("INSERT INTO child (n) VALUES (3)"));
    assertState("23502", () -> sql.execute("UPDATE child SET n = NULL"));
    assertState("23505", () -> sql.execute("INSERT INTO child VALUES (1, '2024-01-02', 2)"));
    assertThat(sql.executeUpdate("UPDATE child SET n = 4, price = NULL")).isOne();

    sql.execute("DROP INDEX child_pkey");
    sql.execute("ALTER TABLE child ADD PRIMARY KEY (n)");
  }

  private static List<Object> values(ResultSet rows) throws SQLException {
    List<Object> values = new ArrayList<>();
    while (rows.next()) {
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
        values.add(rows.getObject(i));
      }
    }
    return values;
  }

  private List<Object> values(String query) throws SQLException {
    return values(sql.executeQuery(query));
  }

  /** From its sixth run on, pgjdbc names a statement, and asks for binary values. */
  @Test
  void valuesComeBackAsTextAndInBinary() throws SQLException {
    sql.execute(
        "CREATE TABLE child (i BIGINT, r REAL, d DECIMAL(9,2), s VARCHAR(9), b BLOB, y BOOLEAN,"
            + " u UUID, n INT, w TIMESTAMP)");
    PreparedStatement insert =
        db.prepareStatement(
            "INSERT INTO child VALUES (?,?,?,?,?,?,?,?,?) RETURNING *, -r, length(s)");
    UUID uuid = new UUID(-1, 2);
    Timestamp time = Timestamp.valueOf("2020-02-29 12:00:01.5");
    for (int run = 0; run < 8; run++) {
      Object[] sent = {
        Long.MIN_VALUE,
        0.1,
        BigDecimal.valueOf(run * 50L, 2),
        "007 𝄞",
        new byte[] {0, -1},
        run % 2 == 0,
        uuid,
        null,
        time
      };
      for (int i = 0; i < sent.length; i++) {
        insert.setObject(i + 1, sent[i]);
      }
      List<Object> row = values(insert.executeQuery());

      assertThat(row.remove(8)).asString().startsWith("2020-02-29 12:00:01.5");
      assertThat(row)
          .containsExactly(
              Long.MIN_VALUE,
              0.1,
              run / 2.0,
              "007 𝄞",
              sent[4],
              sent[5],
              "" + uuid,
              null,
              -0.1,
              5L);
    }
  }

  @Test
  void aValueOfAnotherTypeIsNeverBentToItsColumn() throws SQLException {
    aurora
        .client()
        .session()
        .execute("CREATE TABLE child (i INTEGER)")
        .toCompletableFuture()
        .join();
    sql.execute("INSERT INTO child VALUES (1), (1.5), ('x')");
    assertThat(values("SELECT i FROM child")).containsExactly("1", "1.5", "x");

    PreparedStatement one = db.prepareStatement("SELECT i FROM child WHERE rowid = ?");
    for (int run = 0; run < 16; run++) {
      one.setInt(1, run < 8 ? 1 : 2);
      assertThat(values(one.executeQuery())).containsExactly(run < 8 ? (Object) 1L : (Object) 1.5);
    }
  }

  @Test
  void aWriteWhoseRowsAreRefusedTakesEffectOnce() throws SQLException {
    PreparedStatement insert = db.prepareStatement("INSERT INTO t (a) VALUES ('x') RETURNING *");
    for (int run = 1; run <= 10; run++) {
      if (run == 9) {
        sql.execute("ALTER TABLE t ADD b");
      }
      assertThat(values(insert.executeQuery())).hasSize(run < 9 ? 2 : 3).startsWith((long) run);
    }
  }

  @Test
  void aBatchIsWholeOrAbsentAndGivesItsKeys() throws SQLException {
    PreparedStatement insert =
        db.prepareStatement("INSERT INTO t (a) VALUES (?)", new String[] {"id"});
    for (String a : List.of("x", "y", "!")) {
      insert.setString(1, a);
      insert.addBatch();
    }
    assertState("23514", insert::executeBatch);
    assertThat(values("SELECT count(*) FROM t")).containsExactly(0L);

    for (String a : List.of("x", "y")) {
      insert.setString(1, a);
      insert.addBatch();
    }
    assertThat(insert.executeBatch()).containsExactly(1, 1);
    assertThat(values(insert.getGeneratedKeys())).containsExactly(1L, 2L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          42601 | SELEC 1
          42P01 | SELECT * FROM absent
          42703 | SELECT absent FROM t
          42883 | SELECT now()
          42P07 | CREATE TABLE t (a)
          23505 | INSERT INTO t (id) VALUES (1), (1)
          23502 | INSERT INTO t (a) VALUES (NULL)
          42804 | INSERT INTO t (id) VALUES ('x')
          0A000 | ATTACH 'other.db' AS other
          0A000 | COPY t FROM 'rows.txt'
          42704 | SET nothing = 1
          22023 | SET client_encoding = 'LATIN1'
          """)
  void errorsHaveTheirSqlStateAndLeaveTheConnection(String state, String statement)
      throws SQLException {
    assertState(state, () -> sql.execute(statement));

    assertThat(db.isValid(60)).isTrue();
  }

  @Test
  void aSerialKeyNumbersItsRowsAndAnyOtherSerialIsRefused() throws SQLException {
    assertState("0A000", () -> sql.execute("CREATE TABLE child (n BIGSERIAL, PRIMARY KEY (n))"));
    assertState("0A000", () -> sql.execute("ALTER TABLE t ADD COLUMN n serial"));
    sql.execute("CREATE TABLE child (serial TEXT, id SERIAL NOT NULL PRIMARY KEY)");
    String insert = "INSERT INTO child (serial) VALUES ('a'), ('b') RETURNING id";
    assertThat(values(insert)).containsExactly(1L, 2L);
    sql.execute("DELETE FROM child");
    assertThat(values(insert)).containsExactly(3L, 4L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT version()",
        "select pg_catalog.version()",
        "SELECT t.oid, t.typname FROM pg_type AS t",
        "SELECT current_schema",
        "SELECT 1 FROM information_schema.tables"
      })
  void anOrmsFirstStatementSaysWhatWorksInstead(String first) {
    assertThatThrownBy(() -> sql.execute(first)).hasMessageContainingAll("SQLite's", "Hrana");
  }

  @Test
  void aSavepointMendsAFailedTransaction() throws SQLException {
    db.setAutoCommit(false);
    sql.execute("INSERT INTO t (id) VALUES (1)");
    Savepoint before = db.setSavepoint();
    sql.execute("INSERT INTO t (id) VALUES (2)");
    assertState("23505", () -> sql.execute("INSERT INTO t (id) VALUES (1)"));
    assertState("25P02", () -> sql.execute("SELECT 1"));
    db.rollback(before);
    db.commit();

    assertThat(values("SELECT id FROM t")).containsExactly(1L);
  }

  @Test
  void aPragmaThatWritesCountsAsAWrite() throws SQLException {
    assertState("42601", () -> sql.execute("PRAGMA user_version = 2; CREATE TABLE bad ("));
    sql.execute("SET default_transaction_read_only = on");
    assertState("25006", () -> sql.execute("PRAGMA main.user_version = 3"));
    assertState("25006", () -> sql.execute("VACUUM"));

    assertThat(values("PRAGMA user_version")).containsExactly(0L);
  }

  @Test
  void aTriggerThatTheDriverCutsAtItsSemicolonsIsJoinedAgain() throws SQLException {
    String begun = "CREATE TRIGGER r AFTER INSERT ON t BEGIN SELECT 1; UPDATE t SET a = a || 'x';";
    sql.execute("INSERT INTO t (id) VALUES (1)");
    assertState("42601", () -> sql.execute(begun));
    sql.execute(begun + " END; INSERT INTO t (id) VALUES (2)");

    assertThat(values("SELECT a FROM t")).containsExactly("x", "x");
  }

  @Test
  void aCommitThatFailsEndsItsTransaction() throws SQLException {
    sql.execute("PRAGMA foreign_keys = ON");
    sql.execute("CREATE TABLE child (p REFERENCES t DEFERRABLE INITIALLY DEFERRED)");
    db.setAutoCommit(false);
    sql.execute("INSERT INTO child VALUES (1)");

    assertState("23503", db::commit);
    assertThat(values("SELECT count(*) FROM child")).containsExactly(0L);
  }

  @Test
  void aReadOnlyTransactionFetchesInPartsAndDoesNotWrite() throws SQLException {
    sql.execute("INSERT INTO t (id) VALUES (1), (2), (3), (4), (5)");
    db.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    db.setAutoCommit(false);
    db.setReadOnly(true);
    sql.setFetchSize(2);

    assertThat(db.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
    assertThat(values("SELECT id FROM t")).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertState("25006", () -> sql.execute("DELETE FROM t"));
  }

  @Test
  void copyIsWholeOrAbsentAndNamesTheBadLine() throws Exception {
    CopyManager copy = db.unwrap(PGConnection.class).getCopyAPI();
    String rows =
        IntStream.rangeClosed(1, 3_000)
            .mapToObj(i -> i + "\ta\\tb\n")
            .collect(Collectors.joining());

    assertThatThrownBy(() -> copy.copyIn("COPY t FROM STDIN", new StringReader(rows + "0\n")))
        .hasMessageContaining("line 3001: 1 values for 2 columns");
    assertThat(copy.copyIn("COPY t FROM STDIN", new StringReader(rows))).isEqualTo(3_000);
    assertThat(values("SELECT count(*), max(id), max(a) FROM t"))
        .containsExactly(3_000L, 3_000L, "a\tb");
  }

  @Test
  void statementTimeoutEndsAnEndlessStatement() throws SQLException {
    sql.execute("SET statement_timeout = '50ms'");
    assertThatThrownBy(() -> sql.execute(Ports.ENDLESS)).hasMessageContaining("cancel");
    sql.execute("RESET statement_timeout");

    assertThat(values("SHOW statement_timeout")).containsExactly("0");
  }
}
