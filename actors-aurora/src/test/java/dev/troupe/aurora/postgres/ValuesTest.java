package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.postgres.PostgresPortTest.assertState;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.postgres.values.Temporals;
import dev.troupe.aurora.types.SqlType;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Calendar;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TimeZone;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dates, casts and the types of results, also with rows that an earlier release has stored. */
@Timeout(120)
class ValuesTest extends OnePort {
  /** Rows 1 and 2 have the same values, in the old form and in the new. */
  @BeforeEach
  void fill() throws SQLException {
    run("RESET ALL; DROP TABLE IF EXISTS t");
    inPlainSqlite(
        """
        CREATE TABLE t (id INT, day DATE, at TIMESTAMP, ok BOOLEAN, b BINARY(16), v, UNIQUE (id, day));
        INSERT INTO t VALUES (1, '2024-01-02 +01', '2024-01-02 03:04:05+01', 'true', x'00ff', 7),
          (2, '2024-01-02', '2024-01-02 03:04:05+01:00', 1, NULL, '7'),
          (3, '2024-01-03 +01', '2024-01-02 03:04:05.5+01', 'false', NULL, x'00')
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          day=?                      | 2024-01-02 +01         | [1, 2]
          ? = t.day                  | 2024-01-02 +01         | [1, 2]
          day != ?                   | 2024-01-02 +01         | [3]
          day NOT IN (0, ?)          | 2024-01-02 +01         | [3]
          day BETWEEN ? AND ?        | 2024-01-02 +01         | [1, 2]
          ? BETWEEN day AND day      | 2024-01-02 +01         | [1, 2]
          day > ? OR day < ?         | 2024-01-02 +01         | [3]
          ? >= day AND ? <= day      | 2024-01-02 +01         | [1, 2]
          day IS ?                   | 2024-01-03 +01         | [3]
          day = coalesce(?, day)     | 2024-01-03 +01         | [3]
          day IN (SELECT ?)          | 2024-01-03 +01         | [3]
          (day, id) <= (?, 3)        | 2024-01-03 +01         | [1, 2, 3]
          at = ?                     | 2024-01-02 03:04:05+01 | [1, 2]
          at >= ? AND at <= ?        | 2024-01-02 03:04:05+01 | [1, 2]
          ok = ?                     | true                   | [1, 2]
          ok <> ?                    | false                  | [1, 2]
          """)
  void rowsAreFoundInEitherForm(String condition, String argument, String ids) throws SQLException {
    int count = (int) condition.chars().filter(c -> c == '?').count();
    Object[] arguments = Collections.nCopies(count, argument).toArray();
    run("SET TIME ZONE 'Europe/Berlin'");

    assertThat(run("SELECT id FROM t WHERE " + condition + " ORDER BY id", arguments))
        .hasToString(ids);
  }

  /** The argument is 09:00 in UTC, as are rows 2 and 3. Row 1 is earlier, and 4 and 5 are later. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          at < ?                                  | [1]          | true
          ? < e.at                                | [4, 5]       | true
          at = ?                                  | [2, 3]       | true
          at IN (?, ?, ?)                         | [2, 3]       | false
          at BETWEEN ? AND datetime('9999-01-01') | [2, 3, 4, 5] | true
          (at, id) > (?, 2)                       | [3, 4, 5]    | true
          at <= ?::timestamptz                    | [1, 2, 3]    | true
          at > '2024-01-02T09:00Z'::timestamptz   | [4, 5]       | true
          at <> ?                                 | [1, 4, 5]    | false
          at NOT IN (0, ?)                        | [1, 4, 5]    | false
          NOT (at >= ?) OR id = 5                 | [1, 5]       | false
          at < ? IS NOT TRUE                      | [2, 3, 4, 5, 6] | false
          at < coalesce(?, at)                    | [1]          | false
          at = (SELECT p FROM (SELECT ?::timestamptz AS p)) | [2, 3] | false
          """)
  void timestampsAreComparedByTheirTime(String condition, String ids, boolean indexed)
      throws SQLException {
    inPlainSqlite(
        """
        DROP TABLE IF EXISTS e; CREATE TABLE e (id INT, at DATETIME DEFAULT CURRENT_TIMESTAMP);
        CREATE INDEX e_at ON e (at);
        INSERT INTO e VALUES (1, '2024-01-02T22:59:59.999999+14:00'), (2, '2024-01-02 09:00:00'),
          (3, '2024-01-01 21:00:00-12'), (4, '2024-01-02T09:00:00.000001Z'), (5, '2024-01-02 12:00:00'),
          (6, NULL)
        """);
    String sent = "2024-01-02T14:30:00.000+05:30";
    int count = (int) condition.chars().filter(c -> c == '?').count();
    String delete = "DELETE FROM e WHERE " + condition + " RETURNING id";

    assertThat(run(delete, Collections.nCopies(count, sent).toArray()).stream().sorted().toList())
        .hasToString(ids);
    if (indexed) {
      String literal = delete.replaceAll("\\?(::timestamptz)?", "'" + sent + "'::timestamptz");
      assertThat(run("EXPLAIN QUERY PLAN " + literal).toString())
          .containsPattern("SEARCH e .*e_at");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "v = ?",
        "? = t.v",
        "NOT (v) <> ?",
        "v IN (0, ?)",
        "v BETWEEN ? AND '8'",
        "v BETWEEN -1.5 AND ? AND v >= ?",
        "? <= v AND id < 3",
        "CASE WHEN id THEN v END = ?",
        "json_array(iif(id < 3, v, NULL)) ->> 0 = ?",
        "v COLLATE NOCASE = ?"
      })
  void aStringWithoutATypeNeverEqualsANumber(String condition) throws SQLException {
    String delete = "DELETE FROM t WHERE " + condition + " RETURNING id";
    Object[] sevens = condition.chars().filter(c -> c == '?').mapToObj(c -> "7").toArray();
    assertState("0A000", () -> run(delete, sevens));
    run("UPDATE t SET v = NULL WHERE id = 1");

    assertThat(run(delete, sevens)).containsExactly(2L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          at  | 2024-03-01 10:00:00 +0100         | '2024-03-01 10:00:00'
          at  | 2024-03-01 10:00:00 +0100 CET     | '2024-03-01 10:00:00'
          at  | 2024-03-01 10:00:00 UTC           | '2024-03-01 10:00:00'
          at  | 2024-07-01 10:00:00 Europe/Berlin | '2024-07-01 10:00:00'
          day | 2024-03-02T00:00:00.000+01:00     | '2024-03-02'
          b   | \\x00ff                           | X'00FF'
          b   | a\\000                            | X'6100'
          """)
  void aParameterAndALiteralAreReadByTheirColumn(String column, String sent, String stored)
      throws SQLException {
    String insert = "INSERT INTO t (%1$s) VALUES (?) RETURNING quote(%1$s)".formatted(column);
    assertThat(run(insert, sent)).containsExactly(stored);
    assertThat(run(insert.replace("?", "'" + sent + "'"))).containsExactly(stored);
  }

  @ParameterizedTest
  @CsvSource({"id, '', 22P02", "ok, maybe, 22P02", "at, soon, 22007", "day, 2023-02-29, 22007"})
  void aValueThatItsColumnCannotReadIsRefused(String column, String sent, String state) {
    assertState(state, () -> run("DELETE FROM t WHERE " + column + " <> ?", sent));
  }

  @Test
  void aRefusedComparisonUndoesItsTransaction() throws SQLException {
    run("BEGIN; DELETE FROM t WHERE id = 3");
    assertState("0A000", () -> run("DELETE FROM t WHERE v = ?", "7"));
    run("COMMIT");

    assertThat(run("SELECT count(*) FROM t")).containsExactly(3L);
  }

  @Test
  void anUndeclaredValueKeepsItsTypeAfterAnyEarlierRuns() throws SQLException {
    PreparedStatement select = db.prepareStatement("SELECT (SELECT v FROM t WHERE id = ?)");
    Object[] stored = {null, 7L, "7", new byte[1]};
    for (int id : new int[] {0, 0, 0, 0, 0, 0, 1, 2, 3, 2, 1, 3, 1}) {
      select.setInt(1, id);
      ResultSet row = select.executeQuery();
      row.next();

      assertThat(row.getObject(1)).isEqualTo(stored[id]);
    }
  }

  @Test
  void aCastLeavesNoCollationInTheSchema() throws SQLException {
    run("ALTER TABLE t ADD since TIMESTAMP DEFAULT '2024-01-02'::timestamp");

    assertThat(run("SELECT sql FROM sqlite_schema").toString())
        .contains("since")
        .doesNotContain("COLLATE");
  }

  @Test
  void aDivisionByAnUntypedParameterFollowsTheColumn() throws SQLException {
    run("ALTER TABLE t ADD cost DECIMAL DEFAULT 5");

    assertThat(run("SELECT cost / ?, id / ? FROM t WHERE id = 3", "2", "2"))
        .containsExactly(2.5, 1L);
  }

  @Test
  void withPostgresTypesANumberDoesNotTurnIntoTextAfterLookupsThatMiss() throws SQLException {
    run("SET postgres_types = on");
    String select = "SELECT v FROM t WHERE id = ?";
    for (int run = 0; run < 6; run++) {
      assertThat(run(select, "9")).isEmpty();
    }
    assertState("0A000", () -> run(select, "1"));
  }

  @Test
  void aNamedCursorIsRefusedAsUnsupported() {
    assertState("0A000", () -> run("DECLARE c CURSOR FOR SELECT 1"));
  }

  @Test
  void aKeyInTheOldFormStaysUnique() throws SQLException {
    String day = "2024-01-02 +01";
    assertState("23505", () -> run("INSERT INTO t (id, day) VALUES (1, ?)", day));
    run("INSERT INTO t (id, day) VALUES (?, ?), (?, ?) ON CONFLICT DO NOTHING", "4", day, "1", day);
    run("UPDATE t SET v = day = ?, ok = ? WHERE id IN (1, 4)", day, "false");

    assertThat(run("SELECT day, v FROM t WHERE ok = 0 ORDER BY id"))
        .containsExactly(day, 1L, "2024-01-02", 1L);
  }

  @Test
  void sqlitesFunctionsReadJdbcsDatesAndTimes() throws SQLException {
    run("ALTER TABLE t DROP at; ALTER TABLE t ADD at TIMESTAMPTZ");
    Calendar zone = Calendar.getInstance(TimeZone.getTimeZone("GMT-08:00"));
    Instant when = Instant.parse("2024-03-01T02:30:00Z");
    PreparedStatement insert =
        db.prepareStatement(
            "INSERT INTO t (day, v, at) VALUES (?, ?, ?) RETURNING date(day), time(v), unixepoch(at), at");
    for (int run = 0; run < 8; run++) {
      insert.setDate(1, new Date(when.toEpochMilli()), zone);
      insert.setTime(2, new Time(when.toEpochMilli()), zone);
      insert.setTimestamp(3, Timestamp.from(when), zone);
      ResultSet row = insert.executeQuery();
      row.next();

      assertThat(
              List.of(
                  row.getObject(1),
                  row.getObject(2),
                  row.getObject(3),
                  row.getTimestamp(4).toInstant()))
          .containsExactly("2024-02-29", "18:30:00", when.getEpochSecond(), when);
    }
  }

  @Test
  void aLocalDateTimeIsStoredWithoutAZone() throws SQLException {
    PreparedStatement insert = db.prepareStatement("INSERT INTO t (at) VALUES (?)");
    insert.setObject(1, LocalDate.of(2024, 1, 2).atTime(0, 30));
    insert.execute();

    assertThat(run("SELECT at FROM t WHERE id IS NULL")).containsExactly("2024-01-02 00:30:00");
  }

  /** From its fifth run on, pgjdbc has the parameter described, as postgres.js always does. */
  @Test
  void textInAColumnOfBlobsIsFoundByAParameterDescribedAsBytes() throws SQLException {
    run("UPDATE t SET b = 'key' WHERE id = 2");
    for (int run = 0; run < 8; run++) {
      assertThat(run("SELECT id FROM t WHERE b = ?", "key")).containsExactly(2L);
    }
  }

  @Test
  void aBatchStoresAllItsDatesInOneForm() throws SQLException {
    PreparedStatement insert =
        db.prepareStatement("INSERT INTO t (day) VALUES (?)", new String[] {"day"});
    for (int row = 1; row <= 12; row++) {
      insert.setDate(1, Date.valueOf("2020-01-01"));
      insert.addBatch();
      if (row % 4 == 0) {
        insert.executeBatch();
      }
    }
    assertThat(run("SELECT count(*) FROM t WHERE day = '2020-01-01'")).containsExactly(12L);
  }

  @Test
  void datesAreTextUnlessTheClientWantsPostgresTypes() throws SQLException {
    assertThat(run("SELECT day FROM t WHERE id = 1")).containsExactly("2024-01-02 +01");
    run("SET postgres_types = on");
    PreparedStatement select = db.prepareStatement("SELECT day, at FROM t WHERE id = ?");
    for (int run = 0; run < 8; run++) {
      select.setInt(1, 1 + run % 2);
      ResultSet row = select.executeQuery();
      row.next();

      assertThat(row.getObject(1, LocalDate.class)).isEqualTo("2024-01-02");
      assertThat(row.getObject(2, OffsetDateTime.class)).isEqualTo("2024-01-02T02:04:05Z");
    }
  }

  @Test
  void lookupsThatMissDoNotChangeTheTypes() throws SQLException {
    String select = "SELECT b, substr(b, 2), id * 0.5, id = 1 FROM t WHERE id = ?";
    for (int run = 0; run < 6; run++) {
      assertThat(run(select, "9")).isEmpty();
    }
    assertThat(run(select, "1")).containsExactly(new byte[] {0, -1}, new byte[] {-1}, 0.5, 1L);
  }

  @Test
  void aWriteThatReturnsBlobsAmongTextHasNoEffect() throws SQLException {
    assertState("42804", () -> run("DELETE FROM t RETURNING v"));

    assertThat(run("SELECT count(*) FROM t")).containsExactly(3L);
  }

  @Test
  void literalsAndParametersAreCast() throws SQLException {
    assertThat(
            run(
                "SELECT 1-'-2'::int, 't'::bool, '-Infinity'::double precision, 'a::b'::text, NULL::date,"
                    + " '2024-01-02T00:30:00+01:00'::timestamptz, ?::date, ?::bytea",
                "2024-01-02 03:04",
                "\\xff"))
        .containsExactly(
            3L,
            1L,
            Double.NEGATIVE_INFINITY,
            "a::b",
            null,
            "2024-01-01 23:30:00+00:00",
            "2024-01-02",
            new byte[] {-1});
    assertState("22P02", () -> run("SELECT 'x'::int"));
    assertState("22007", () -> run("SELECT '2023-02-29'::date"));
    for (String other :
        List.of("id::text", "1.5::int", "'1 day'::interval", "'{}'::int[]", "'1'::int::text")) {
      assertState("0A000", () -> run("SELECT " + other + " FROM t"));
    }
  }

  @Test
  void binaryDatesAndTimesKeepTheirValue() {
    Random random = new Random(1);
    for (int i = 0; i < 1_000; i++) {
      assertRoundTrip(SqlType.DATE, random.nextLong(-700_000, 2_900_000));
      assertRoundTrip(SqlType.TIME, random.nextLong(86_400_000_000L));
      assertRoundTrip(SqlType.TIMESTAMP, random.nextLong() >> 8);
      assertRoundTrip(SqlType.TIMESTAMPTZ, random.nextLong() >> 8);
    }
  }

  private static void assertRoundTrip(SqlType type, long binary) {
    assertThat(
            Temporals.stored(Temporals.ofBinary(binary, type), type)
                .map(it -> Temporals.binary(it, type)))
        .contains(binary);
  }
}
