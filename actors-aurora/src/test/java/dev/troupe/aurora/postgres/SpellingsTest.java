package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.postgres.PostgresPortTest.assertState;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.port.Ports;
import dev.troupe.aurora.session.MemoryAurora;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** A value means the same in each of PostgreSQL's spellings, wherever a client writes it. */
@Timeout(120)
class SpellingsTest {
  private static MemoryAurora aurora;
  private static PostgresPort port;
  private static Connection db;

  @BeforeAll
  static void start() throws Exception {
    aurora = MemoryAurora.start("");
    port = new PostgresPort(aurora.client(), new Users(), Ports.settings(""), 0);
    db = PostgresPortTest.connect(port, "db");
  }

  @AfterAll
  static void stop() throws SQLException {
    db.close();
    port.close();
    aurora.close();
  }

  @BeforeEach
  void fill() throws SQLException {
    run(
        """
        DROP TABLE IF EXISTS t;
        CREATE TABLE t (id INT, day DATE, at TIMESTAMP, opens TIME, ok BOOLEAN DEFAULT 'true',
          u UUID UNIQUE, b BLOB, s TEXT);
        INSERT INTO t VALUES
          (1, '2024-03-01', '2024-03-01 00:00:00', '09:00:00', 1, 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', x'6162', 'no'),
          (2, '2024-12-24', '2024-03-01T08:30:00', '10:30', 0, NULL, x'00', 'now')
        """);
  }

  /** Gives the first column. Arguments are sent without types. */
  private static List<Object> run(String sql, String... arguments) throws SQLException {
    List<Object> values = new ArrayList<>();
    try (PreparedStatement statement = db.prepareStatement(sql)) {
      for (int i = 0; i < arguments.length; i++) {
        statement.setObject(i + 1, arguments[i], Types.OTHER);
      }
      ResultSet rows = statement.execute() ? statement.getResultSet() : null;
      while (rows != null && rows.next()) {
        values.add(rows.getObject(1));
      }
    }
    return values;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          day <= ?                   | 2024-03-01                           | [1]
          at < ?                     | 2024-03-01 09:00:00                  | [1, 2]
          at <= ?                    | 2024-03-01                           | [1]
          at NOT IN (?)              | 2024-03-01                           | [2]
          opens <= ?                 | 09:00                                | [1]
          opens = ?                  | 10:30:00                             | [2]
          ok <> ?                    | yes                                  | [2]
          ok = ?                     | False                                | [2]
          id * 0.5 > ?               | .5                                   | [2]
          u = ?                      | A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11 | [1]
          u = ?                      | a0eebc999c0b4ef8bb6d6bb9bd380a11     | [1]
          day > CAST(? AS DATE)      | 2024-03-01                           | [2]
          at > CAST(? AS TIMESTAMP)  | 2024-03-01 08:00                     | [2]
          ok = CAST(? AS BOOLEAN)    | true                                 | [1]
          b = CAST(? AS BYTEA)       | ab                                   | [1]
          s = ?                      | no                                   | [1]
          s = ?                      | now                                  | [2]
          at < datetime(?)           | now                                  | [1, 2]
          """)
  void aParameterAndALiteralFindTheSameRows(String condition, String value, String ids)
      throws SQLException {
    String select = "SELECT id FROM t WHERE " + condition + " ORDER BY id";

    assertThat(run(select, value)).hasToString(ids);
    assertThat(run(select.replace("?", "'" + value + "'"))).hasToString(ids);
  }

  @ParameterizedTest
  @ValueSource(strings = {"March 1, 2024", "1 Mar 2024", "03/01/2024", "1.3.2024", "yesterday"})
  void aLiteralTimeThatWouldSortElsewhereIsRefused(String time) {
    assertState("22007", () -> run("DELETE FROM t WHERE at < '" + time + "'"));
    assertState("22007", () -> run("UPDATE t SET day = '" + time + "'"));
  }

  @Test
  void aLiteralThatSortsAsItsTimeStaysText() throws SQLException {
    assertThat(run("SELECT id FROM t WHERE day < '2024-04' AND at < '2024-03-01 24:00:00'"))
        .containsExactly(1L);
  }

  @Test
  void aParameterStoresATruthValueAsANumber() throws SQLException {
    assertThat(
            run("INSERT INTO t (id, ok) VALUES (?, ?) RETURNING quote(id) || quote(ok)", "t", "f"))
        .containsExactly("10");
  }

  @Test
  void aTextFindsItsBytesAndAUuidItsKey() throws SQLException {
    assertThat(run("SELECT id FROM t WHERE b = ?", "ab")).containsExactly(1L);
    assertState(
        "23505", () -> run("INSERT INTO t (u) VALUES ('A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11')"));
  }

  @ParameterizedTest
  @CsvSource({"day, 2024/03/01", "day, 2024-3-1", "opens, 9:00"})
  void aLooseTimeIsReadAsAParameterAndRefusedAsALiteral(String column, String time)
      throws SQLException {
    String select = "SELECT id FROM t WHERE " + column + " <= ";
    assertThat(run(select + "?", time)).containsExactly(1L);
    assertState("22007", () -> run(select + "'" + time + "'"));
    assertState("22007", () -> run("UPDATE t SET " + column + " = '" + time + "'"));
  }

  @ParameterizedTest
  @CsvSource({"day, 2024/03/05", "at, 2024-03-05 10:00:00 UTC", "at, 2024-03-05 9:00"})
  void aRowWithALooseTimeIsFoundByTheCastThatTheErrorNames(String column, String time)
      throws SQLException {
    String text = "CAST('" + time + "' AS TEXT)";
    String select = "SELECT id FROM t WHERE " + column + " = ";
    run("INSERT INTO t (id, " + column + ") VALUES (3, " + text + ")");

    assertState("22007", () -> run(select + "'" + time + "'"));
    assertThat(run(select + text)).containsExactly(3L);
  }

  @ParameterizedTest
  @CsvSource({
    "ok, yes",
    "b, \\x00ff",
    "u, B0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11",
    "day, 2024-03-05 +01",
    "at, 2024-03-05 10:00:00+01",
    "at, 2024-03-05 10:00:00 +0100",
    "opens, 11:00:00+01"
  })
  void aLiteralFindsTheRowThatHasItsText(String column, String text) throws SQLException {
    String literal = "'" + text + "'";
    String select = "SELECT id FROM t WHERE id = 3 AND " + column;
    run("INSERT INTO t (id, " + column + ") VALUES (3, " + literal + " || '')");

    assertThat(run(select + " = " + literal)).containsExactly(3L);
    assertThat(run(select + " IN (" + literal + ")")).containsExactly(3L);
    assertThat(run(select + " <> " + literal)).isEmpty();
  }

  @Test
  void aQuotedTruthValueMeetsItsTextInTheSchema() throws SQLException {
    run(
        """
        CREATE TABLE flags (id INT, ok BOOLEAN DEFAULT 'true' CHECK (ok IN ('true', 'false')));
        CREATE VIEW raised AS SELECT id FROM flags WHERE ok = 'true' || ''
        """);
    run(
        """
        CREATE TRIGGER noted AFTER INSERT ON flags WHEN new.ok = 'true'
        BEGIN INSERT INTO t (id, s) VALUES (new.id, 'noted'); END
        """);
    run("INSERT INTO flags VALUES (3, 'true'), (4, 'false'); INSERT INTO flags (id) VALUES (5)");

    assertThat(run("SELECT id FROM t WHERE s = 'noted' ORDER BY id")).containsExactly(3L, 5L);
    run("UPDATE flags SET ok = 'true' WHERE ok = 'false'");
    assertThat(run("SELECT id FROM raised ORDER BY id")).containsExactly(3L, 4L, 5L);
    assertThat(run("SELECT sum(CASE ok WHEN 'true' THEN 1 END) FROM flags")).containsExactly(3L);
  }

  @Test
  void aViewFindsATruthValueInBothForms() throws SQLException {
    run("CREATE VIEW active AS SELECT id FROM t WHERE ok = 'true' AND s <> 'yes'");
    run("INSERT INTO t (id, s) VALUES (3, 'x')");

    assertThat(run("SELECT id FROM active ORDER BY id")).containsExactly(1L, 3L);
  }

  @ParameterizedTest
  @CsvSource({"ok, true", "at, 2024-03-05 10:00:00", "day, 2024-03-05"})
  void anUpsertNamesItsPartialIndex(String column, String text) throws SQLException {
    String condition = " WHERE " + column + " = '" + text + "'";
    String insert = "INSERT INTO t (id, s, " + column + ") VALUES (3, 'x', '" + text + "')";
    run("CREATE UNIQUE INDEX one_active ON t (s)" + condition);
    run(insert);

    assertState("23505", () -> run(insert));
    run(insert + " ON CONFLICT (s)" + condition + " DO UPDATE SET id = 4, b = '\\x01'");
    assertThat(run("SELECT id FROM t WHERE s = 'x' AND b = x'01'")).containsExactly(4L);
  }

  @Test
  void aLongInsertTypesEachLiteralByItsColumn() throws SQLException {
    String rows = String.join(",", Collections.nCopies(300, "('\\x01', '\\x00')"));
    run("INSERT INTO t (s, b) VALUES " + rows + " ON CONFLICT DO UPDATE SET b = '\\x02'");

    assertThat(run("SELECT count(*) FROM t WHERE s = '\\x01' AND b = x'00'")).containsExactly(300L);
  }

  @Test
  void aLongInsertOfTruthValuesNeedsNoSignature() {
    String rows = String.join(",", Collections.nCopies(17_000, "('t')"));
    Command insert = Translation.of("INSERT INTO t (ok) VALUES " + rows);

    assertThat(Literals.of((Command.Sql) insert).texts()).isEmpty();
  }

  @Test
  void copyReadsItsFieldsByTheirColumns() throws Exception {
    assertState("22P02", () -> copy("id\t2024-03-01\n"));
    assertState("22007", () -> copy("7\t03/01/2024\n"));
    copy("t\t2025/3/1\n");

    assertThat(run("SELECT day FROM t WHERE id = 1 ORDER BY day"))
        .containsExactly("2024-03-01", "2025-03-01");
  }

  private static void copy(String rows) throws SQLException, IOException {
    db.unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY t (id, day) FROM STDIN", new StringReader(rows));
  }
}
