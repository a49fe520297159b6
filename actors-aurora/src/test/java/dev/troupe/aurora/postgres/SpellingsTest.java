package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.postgres.PostgresPortTest.assertState;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.SqlSession;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.Socket;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** A value means the same in each of PostgreSQL's spellings, wherever a client writes it. */
@Timeout(120)
class SpellingsTest extends OnePort {
  @BeforeEach
  void fill() throws SQLException {
    run("RESET ALL; DROP TABLE IF EXISTS t; DROP VIEW IF EXISTS v");
    inPlainSqlite(
        """
        CREATE TABLE t (id INT, day DATE, at TIMESTAMP, opens TIME, ok BOOLEAN DEFAULT 1,
          u UUID UNIQUE, b BLOB, s TEXT);
        INSERT INTO t VALUES
          (1, '2024-03-01', '2024-03-01 00:00:00', '09:00:00', 1, 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', x'6162', 'no'),
          (2, '2024-12-24', '2024-03-01T08:30:00', '10:30', 0, NULL, x'00', 'now')
        """);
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
          b = ?                      | ab                                   | [1]
          b < ?                      | aa                                   | [2]
          b NOT BETWEEN x'' AND ?    | aa                                   | [1]
          ok > ?                     | false                                | [1]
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
  void aTruthValueIsStoredAsANumber() throws SQLException {
    run("ALTER TABLE t DROP ok; ALTER TABLE t ADD ok BOOLEAN DEFAULT 'true'");
    assertThat(
            run("INSERT INTO t (id, ok) VALUES (?, ?) RETURNING quote(id) || quote(ok)", "t", "f"))
        .containsExactly("10");
    run("INSERT INTO t (id, ok, s) VALUES (3, 'true', 'true'); INSERT INTO t (id) VALUES (4)");
    run("UPDATE t SET ok = CASE id WHEN 2 THEN 'yes' ELSE 'off' END WHERE id < 3");

    assertThat(run("SELECT id, s FROM t WHERE ok ORDER BY id"))
        .containsExactly(2L, "now", 3L, "true", 4L, null);
  }

  @Test
  void rowsOfBothFormsMeetALiteralInEveryQuery() throws Exception {
    run("INSERT INTO t (id, ok, b) VALUES (3, 'true' || '', '\\x01' || ''), (4, 0, '\\xff' || '')");
    run("DROP TABLE IF EXISTS part; CREATE TABLE part AS SELECT id FROM t WHERE ok = 'true'");
    StringWriter copied = new StringWriter();
    db.unwrap(PGConnection.class)
        .getCopyAPI()
        .copyOut("COPY (SELECT id FROM t WHERE ok = 'true' ORDER BY id) TO STDOUT", copied);

    assertThat(copied).hasToString("1\n3\n");
    assertThat(run("SELECT id FROM part ORDER BY id")).containsExactly(1L, 3L);
    assertThat(run("SELECT id FROM t WHERE CASE ok WHEN 'true' THEN 1 END"))
        .containsExactly(1L, 3L);
    assertThat(run("SELECT id FROM t WHERE b < '\\x10' ORDER BY id")).containsExactly(2L, 3L);
    assertThat(run("SELECT id FROM t WHERE '\\x10' <= b ORDER BY id")).containsExactly(1L, 4L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"id <> 'abc'", "id NOT IN (1, '')", "'2024-03-01' > id", "ok <> 'maybe'"})
  void aLiteralThatIsNoNumberIsNotComparedWithOne(String condition) throws SQLException {
    assertState("22P02", () -> run("DELETE FROM t WHERE " + condition));
    assertThat(run("SELECT id FROM t WHERE id <> CAST('abc' AS TEXT) AND coalesce(id, '') <> ''"))
        .containsExactly(1L, 2L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"at AS DATE", "min(s) AS TIMESTAMP(3)", "s || '' AS UUID", "s AS JSON"})
  void aCastThatWouldMakeANumberIsRefused(String cast) {
    assertState("0A000", () -> run("SELECT CAST(" + cast + ") FROM t"));
  }

  @Test
  void aUuidFindsItsKeyInUpperCase() throws SQLException {
    UUID key = UUID.fromString("b0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11");
    run("UPDATE t SET u = upper('" + key + "') WHERE id = 2");
    PreparedStatement declared = db.prepareStatement("DELETE FROM t WHERE u <> ?");
    declared.setObject(1, key);

    assertThat(declared.executeUpdate()).isOne();
    assertThat(
            run(
                "SELECT id FROM t WHERE u = ? AND u = ?::uuid AND u = '" + key + "'",
                "" + key,
                "" + key))
        .containsExactly(2L);
    assertState("23505", () -> run("INSERT INTO t (u) VALUES ('" + key + "')"));
  }

  @Test
  void aTimeInAColumnOfTextIsOrderedByItsType() throws SQLException {
    String ten = "2024-03-01 10:00:00 +0100";
    String earlier = "SELECT id FROM t WHERE s < ";
    run("UPDATE t SET s = iif(id = 1, '2024-03-01 08:30:00', '2024-03-01 09:30:00')");
    PreparedStatement declared = db.prepareStatement("DELETE FROM t WHERE s < ?");
    declared.setObject(1, OffsetDateTime.parse("2024-03-01T10:00+01:00"));

    assertThat(run(earlier + "'" + ten + "'")).containsExactly(1L, 2L);
    assertThat(run(earlier + "'2024-03-01 09:00:00Z'")).containsExactly(1L);
    assertThat(run(earlier + "'2024-03-01T09:00:00Z'")).containsExactly(1L, 2L);
    assertThat(run(earlier + "CAST('" + ten + "' AS TEXT)")).containsExactly(1L, 2L);
    assertThat(run(earlier + "CAST('" + ten + "' AS TIMESTAMPTZ)")).containsExactly(1L);
    run("SET stored_time_zone = utc");
    assertThat(declared.executeUpdate()).isOne();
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
    inPlainSqlite("INSERT INTO t (id, " + column + ") VALUES (3, " + literal + ")");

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
    run("CREATE VIEW v AS SELECT id FROM t WHERE ok = 'true' AND s <> 'yes'");
    run("INSERT INTO t (id, ok, s) VALUES (3, 'true' || '', 'x'), (4, 'true', 'x')");

    assertThat(run("SELECT id FROM v ORDER BY id")).containsExactly(1L, 3L, 4L);
    assertThat(run("SELECT id FROM t WHERE ok ORDER BY id")).containsExactly(1L, 4L);
  }

  @ParameterizedTest
  @CsvSource({"b, \\x07"})
  void theSchemaMissesNoConvertedLiteral(String column, String text) throws Exception {
    String condition = column + " = '" + text + "'";
    String insert = "INSERT INTO t (id, " + column + ") VALUES (3, '" + text + "')";
    String view = "CREATE VIEW v AS SELECT id FROM t WHERE " + condition;
    String trigger =
        "CREATE TRIGGER r AFTER INSERT ON t WHEN new." + condition + " BEGIN SELECT 1; END";
    try (SqlSession asWritten = aurora.client().session()) {
      asWritten.execute(view).toCompletableFuture().get();
    }
    assertState("42P18", () -> run(insert));
    run("DROP VIEW v; " + trigger);
    assertState("42P18", () -> run(insert));
    run("DROP TRIGGER r; " + view + ";" + insert);

    assertThat(run("SELECT id FROM v")).containsExactly(3L);
    assertState("42P18", () -> run(trigger));
    assertState("42P18", () -> run("CREATE UNIQUE INDEX i ON t (s) WHERE " + condition));
  }

  @Test
  void aTriggerThatWouldMissTheDefaultIsRefused() throws SQLException {
    run("DROP TABLE t; CREATE TABLE t (ok BOOLEAN DEFAULT 'true')");

    assertState(
        "42P18",
        () -> run("CREATE TRIGGER r AFTER INSERT ON t WHEN new.ok = 'true' BEGIN SELECT 1; END"));
  }

  @ParameterizedTest
  @CsvSource({"ok, false", "day, 2024-03-05"})
  void anUpsertNamesItsPartialIndex(String column, String text) throws SQLException {
    String condition = " WHERE " + column + " = '" + text + "'";
    String insert = "INSERT INTO t (id, s, " + column + ") VALUES (3, 'x', '" + text + "')";
    run("DELETE FROM t; CREATE UNIQUE INDEX one_active ON t (s)" + condition);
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
  void aLongInsertOfTruthValuesIsTypedByOneRow() {
    String rows = "('t')" + ", ('other')".repeat(17_000);
    Command insert = Translation.of("INSERT INTO t (s) VALUES " + rows);

    assertThat(Probe.of(Literals.of((Command.Sql) insert), "INSERT").sql())
        .isEqualToIgnoringWhitespace("INSERT INTO t (s) VALUES (?1)");
  }

  /** Each login has the startup parameters of one kind of driver. */
  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '~',
      value = {
        "client_encoding, UTF8",
        "client_encoding, 'utf-8'",
        "DateStyle, ISO",
        "DateStyle, ISO MDY",
        "application_name, postgres.js",
        "application_name, psql"
      })
  void aLoginChangesNeitherWhatIsStoredNorWhichRowsMatch(String name, String value)
      throws IOException {
    String zoned = "2024-03-05 10:00:00+01";
    Frames frames =
        new Frames()
            .add('\0', Startup.VERSION_3, "user", "u", "TimeZone", "UTC", name, value, "")
            .execute(
                "INSERT INTO t (id, at, ok, b, s) VALUES (3, $1, $2, $3, $4)",
                zoned,
                "yes",
                "\\x07",
                "007")
            .execute("UPDATE t SET day = $1 WHERE at = $2", "2024-03-05 +01", "2024-03-05 10:00:00")
            .execute("DELETE FROM t WHERE json_array(id) ->> 0 = $1", "1")
            .query(
                "DELETE FROM t WHERE at = '2024-03-05 10:00:00' AND CAST(at AS TEXT) || day || ok || quote(b) || s"
                    + " = '2024-03-05 10:00:002024-03-051X''07''007'")
            .execute("SELECT json_array($1)", "7")
            .sync()
            .add('X');

    try (Socket socket = PostgresPortTest.send(port, frames)) {
      assertThat(Frames.inShort(socket.getInputStream().readAllBytes()))
          .isEqualTo(
              "Z:I 1 2 C:INSERT 0 1 1 2 C:UPDATE 1 1 2 C:DELETE 1 C:DELETE 1 Z:I 1 E:42P18 Z:I");
    }
  }

  /** tokio-postgres binds an i64 only to int8, and a string only to text. */
  @Test
  void aLoginThatNamesItsEncodingIsToldPlainTypes() throws SQLException {
    run(
        "SET type_style = "
            + LoginDefaults.of(Map.of("client_encoding", "UTF8")).get("type_style"));
    String sql =
        "SELECT at, day FROM t WHERE id > ? AND rowid = ? AND ok = ? AND at > ? AND day = ?";
    try (PreparedStatement statement = db.prepareStatement(sql)) {
      ParameterMetaData told = statement.getParameterMetaData();
      List<String> types = new ArrayList<>();
      for (int i = 1; i <= told.getParameterCount(); i++) {
        types.add(told.getParameterTypeName(i));
      }
      assertThat(types).containsExactly("int8", "int8", "int8", "text", "text");
      assertThat(statement.getMetaData().getColumnType(1)).isEqualTo(Types.VARCHAR);
    }
  }

  /** pgjdbc declares its strings, and leaves only its dates without a type. */
  @Test
  void aDateOfJdbcIsOneEvenInAColumnOfText() throws SQLException {
    assertThat(run("UPDATE t SET s = ? WHERE id = 1 RETURNING s", "2024-03-01 +01"))
        .containsExactly("2024-03-01");
  }

  @Test
  void aTimeThatSqliteCannotReadIsNotStoredWithoutAType() throws SQLException {
    run("SET type_style = plain; ALTER TABLE t ADD loose");
    String ten = "2024-03-01 10:00:00 +0100";

    assertState("42P18", () -> run("UPDATE t SET loose = ?", ten));
    assertThat(
            run(
                "UPDATE t SET loose = ?::timestamptz, s = ? WHERE id = 1 RETURNING datetime(loose), s",
                ten,
                ten))
        .containsExactly("2024-03-01 09:00:00", ten);
  }

  @Test
  void copyReadsItsFieldsByTheirColumns() throws Exception {
    assertState("22P02", () -> copy("id\t2024-03-01\n"));
    assertState("22007", () -> copy("7\t03/01/2024\n"));
    copy("t\t2025/3/1\n");

    assertThat(run("SELECT day FROM t WHERE id = 1 ORDER BY day"))
        .containsExactly("2024-03-01", "2025-03-01");
  }

  private void copy(String rows) throws SQLException, IOException {
    db.unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY t (id, day) FROM STDIN", new StringReader(rows));
  }
}
