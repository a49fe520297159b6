package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.postgres.PostgresPortTest.assertState;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.aurora.types.SqlType;
import dev.troupe.aurora.types.TimeText;
import java.io.StringReader;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** The port stores each time in one spelling, and finds those that others have stored in any. */
@Timeout(120)
class OneSpellingTest extends OnePort {
  private static final String NINE = "2024-03-01 09:00:00+00:00";

  @BeforeEach
  void empty() throws SQLException {
    run("RESET ALL; SET TIME ZONE 'Europe/Berlin'; DROP TABLE IF EXISTS t, other");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2024-03-01T09:00Z",
        "2024-03-01 14:45:00.000+05:45",
        "2024-02-29 23:00:00-10",
        "2024-03-01 09:00:00"
      })
  void aKeyHasAMomentOnce(String stored) throws SQLException {
    String table = "CREATE TABLE %s (id INT, at TIMESTAMPTZ, n INT, PRIMARY KEY (id, at))";
    inPlainSqlite(
        table.formatted("t")
            + "; INSERT INTO t VALUES (1, '"
            + stored
            + "', 1), (2, '2024-03-01T10:00+01:00', 1)");
    run(table.formatted("other") + "; INSERT INTO other SELECT * FROM t");

    for (String name : List.of("t", "other")) {
      assertState(
          "23505", () -> run("INSERT INTO " + name + " VALUES (1, ?, 2)", "2024-03-01 10:00"));
      assertState("23505", () -> run("INSERT INTO " + name + " SELECT 1, '" + NINE + "', 2"));
      run("INSERT INTO " + name + " VALUES (1, '2024-03-01 10:00:01', 5)");
      assertState("23505", () -> run("UPDATE " + name + " SET at = '" + NINE + "' WHERE n = 5"));
      assertState("23505", () -> run("UPDATE " + name + " SET id = 1 WHERE id = 2"));
      assertThat(
              run(
                  "INSERT INTO "
                      + name
                      + " VALUES (1, '2024-03-01T04:00-05:00', 2) ON CONFLICT DO UPDATE SET n = 3 RETURNING n"))
          .containsExactly(3L);
    }
    assertThat(run("SELECT at FROM other WHERE n < 5")).containsOnly(NINE);
  }

  @Test
  void aTimestampIgnoresAnOffsetAndAMomentTakesTheSessionsZone() throws Exception {
    run("CREATE TABLE t (at TIMESTAMP, sent TIMESTAMPTZ)");
    run(
        "INSERT INTO t VALUES ('2024-03-01T10:00+09:00', '2024-03-01 10:00'), (?, ?)",
        "2024-03-01 09:30:00.500Z",
        "2024-10-27 02:30");
    db.unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY t FROM STDIN", new StringReader("2024-03-01\t2024-03-31 02:30\n"));

    assertThat(inPlainSqlite("SELECT * FROM t ORDER BY at"))
        .containsExactly(
            "2024-03-01 00:00:00", "2024-03-31 01:30:00+00:00",
            "2024-03-01 09:30:00.5", "2024-10-27 01:30:00+00:00",
            "2024-03-01 10:00:00", NINE);
  }

  /** At every hour, one of these has another day than UTC. */
  @ParameterizedTest
  @ValueSource(strings = {"Pacific/Kiritimati", "GMT+12"})
  void defaultsAndTriggersHaveTheSessionsClock(String zone) throws SQLException {
    run("SET TIME ZONE '" + zone + "'");
    run(
        "CREATE TABLE t (day DATE DEFAULT CURRENT_DATE, also DATE DEFAULT (date('now')), at TIMESTAMP DEFAULT CURRENT_TIMESTAMP, sent TIMESTAMPTZ DEFAULT CURRENT_TIMESTAMP)");
    run("CREATE TABLE other (at TIMESTAMP)");
    run(
        "CREATE TRIGGER r AFTER INSERT ON t BEGIN INSERT INTO other VALUES (CURRENT_TIMESTAMP); END");

    assertThat(
            run(
                "INSERT INTO t DEFAULT VALUES RETURNING day = CURRENT_DATE, also = day, at = CURRENT_TIMESTAMP, sent = datetime('now'), at = sent"))
        .containsOnly(1L);
    assertThat(run("SELECT count(*) FROM t JOIN other USING (at)")).containsExactly(1L);
    assertThat(inPlainSqlite("INSERT INTO t DEFAULT VALUES RETURNING at = CURRENT_TIMESTAMP"))
        .containsExactly(1L);
  }

  @ParameterizedTest
  @CsvSource({
    "-7, GMT+07:00",
    "'''+05:30''', GMT+05:30",
    "INTERVAL '+05:30' HOUR TO MINUTE, GMT-05:30",
    "'''asia/tokyo''', Asia/Tokyo",
    "LOCAL, UTC"
  })
  void aZoneIsNamedAsInPostgres(String given, String shown) throws SQLException {
    run("SET TIME ZONE " + given);

    assertThat(run("SHOW TimeZone")).containsExactly(shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "= ?",
        "> CURRENT_TIMESTAMP",
        "BETWEEN '2024-03-01' AND CURRENT_DATE",
        "IN ('2024-03-01', ?)"
      })
  void aCheckedColumnIsComparedAsItIs(String condition) throws SQLException {
    run("CREATE TABLE t (at TIMESTAMPTZ UNIQUE)");
    Object[] arguments = condition.contains("?") ? new Object[] {NINE} : new Object[0];

    assertThat(
            run(
                    "EXPLAIN QUERY PLAN SELECT * FROM t WHERE at " + condition + " ORDER BY at",
                    arguments)
                .toString())
        .contains("SEARCH t USING COVERING INDEX")
        .doesNotContain("TEMP B-TREE");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2024-02-29 23:00:00-10", "2024-03-01T14:45:00+0545"})
  void sqlitesFunctionsReadEachSpellingOfAnUncheckedMoment(String stored) throws SQLException {
    inPlainSqlite("CREATE TABLE t (at TIMESTAMPTZ); INSERT INTO t VALUES ('" + stored + "')");
    run("SET TIME ZONE 'UTC'");

    assertThat(
            run(
                "SELECT date(at), time(at), datetime(at), unixepoch(at), strftime('%H', at), julianday(at) FROM t"))
        .containsExactly(
            "2024-03-01", "09:00:00", "2024-03-01 09:00:00", 1_709_283_600L, "09", 2_460_370.875);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDayIgnoresAnHourBesideValuesOfDeclaredTypes(boolean checked) throws SQLException {
    String table = "CREATE TABLE t (due DATE, at TIMESTAMP)";
    assertThat(checked ? run(table) : inPlainSqlite(table)).isEmpty();
    run("INSERT INTO t VALUES ('2024-05-30', '2024-05-30')");
    assertThat(run("SELECT due IN (?::date, ?) FROM t", "2024-03-01", "2024-05-30T09:00:00"))
        .containsExactly(1L);
    String sql = "SELECT due < '2024-05-30 12:00+03:00', due = ?, at < ? FROM t";

    try (PreparedStatement query = db.prepareStatement(sql)) {
      query.setObject(1, "2024-05-30 12:00:00", Types.OTHER);
      query.setObject(2, LocalDateTime.of(2024, 5, 30, 12, 0));
      try (ResultSet row = query.executeQuery()) {
        assertThat(row.next()).isTrue();
        assertThat(List.of(row.getInt(1), row.getInt(2), row.getInt(3))).containsExactly(0, 1, 1);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT at = coalesce(?, '2024-05-30'::timestamptz) FROM t",
        "SELECT ? <= coalesce(at, sent) FROM t",
        "UPDATE t SET at = coalesce(?, sent)",
        "UPDATE t SET due = coalesce(?, sent)"
      })
  void aDayOfAnotherZoneNeedsItsTypeBesideAMoment(String sql) throws SQLException {
    String day = "2024-03-01 +09";
    run("CREATE TABLE t (due DATE, at TIMESTAMP, sent TIMESTAMPTZ)");
    run("INSERT INTO t VALUES (?, ?, NULL)", day, day);

    assertState("42P18", () -> run(sql, day));
    run(sql, "2024-03-01 +01");
    assertThat(run("SELECT due = coalesce(?, due), at = ? FROM t", day, day))
        .containsExactly(1L, 1L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"t", "t (id, at)"})
  void aForeignKeyFindsItsParentInAnySpelling(String parent) throws SQLException {
    inPlainSqlite(
        "CREATE TABLE t (id INT, at TIMESTAMPTZ, PRIMARY KEY (id, at));"
            + " INSERT INTO t VALUES (1, '2024-03-01T09:00Z'), (2, '2024-03-01 11:00+02:00');"
            + " CREATE TABLE other (sent TIMESTAMPTZ, n INT, FOREIGN KEY (n, sent) REFERENCES "
            + parent
            + ")");

    run("INSERT INTO other VALUES (?, 2)", NINE);
    run("INSERT INTO other SELECT at, id FROM t WHERE id = 1");
    run("UPDATE other SET n = 1, sent = '2024-03-01 10:00' WHERE n = 2");

    assertThat(run("SELECT sent FROM other")).hasSize(2).containsOnly("2024-03-01T09:00Z");
    assertState("23503", () -> run("INSERT INTO other VALUES (?, 3)", NINE));
    run("DROP TABLE other");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Invalid Date", "", "2024-08"})
  void aTextThatIsNoTimeDeletesNothing(String text) throws SQLException {
    run("CREATE TABLE t (due DATE, at TIMESTAMPTZ)");
    run("INSERT INTO t VALUES ('2024-03-01', '2024-03-01')");

    for (String condition : List.of("due < #", "at > #", "at NOT IN (#)", "# <> due")) {
      String sql = "DELETE FROM t WHERE " + condition;
      assertState("0A000", () -> run(sql.replace("#", "'" + text + "'")));
      assertState("22007", () -> run(sql.replace("#", "?"), text));
    }
    assertThat(run("SELECT count(*) FROM t")).containsExactly(1L);
  }

  @Test
  void aCopyOfAnUncheckedTimestampDropsNoOffsetOfAnotherPlace() throws SQLException {
    inPlainSqlite("CREATE TABLE t (at TIMESTAMP); INSERT INTO t VALUES ('2024-03-01T09:00Z')");
    run("CREATE TABLE other (at TIMESTAMPTZ)");
    String copy = "INSERT INTO other SELECT at FROM t RETURNING at";

    assertThatThrownBy(() -> run(copy)).hasMessageContaining("SET stored_time_zone");
    run("SET stored_time_zone = utc");
    assertThat(run(copy)).containsExactly(NINE);
    run("SET stored_time_zone = local");
    assertThat(run(copy)).containsExactly("2024-03-01 08:00:00+00:00");
  }

  @Test
  void storedTimestampsOfSeveralPlacesNeedTheirReading() throws SQLException {
    inPlainSqlite(
        "CREATE TABLE t (at TIMESTAMP); INSERT INTO t VALUES ('2024-07-01 08:00+02:00'), ('2024-03-01 10:00+01:00')");
    String order = "SELECT rowid FROM t ORDER BY at";
    assertThat(run(order)).containsExactly(2L, 1L);
    inPlainSqlite("INSERT INTO t VALUES ('2024-03-01T09:30Z')");

    assertThatThrownBy(() -> run(order)).hasMessageContaining("SET stored_time_zone");
    assertThat(run("SELECT at FROM t")).contains("2024-03-01T09:30Z");
    run("SET stored_time_zone = utc");
    assertThat(run(order)).containsExactly(2L, 3L, 1L);
    run("SET stored_time_zone = local");
    assertThat(run(order)).containsExactly(3L, 2L, 1L);
  }

  @Test
  void anUncheckedColumnWithTheClocksDefaultStaysInUtc() throws SQLException {
    inPlainSqlite(
        "CREATE TABLE t (at TIMESTAMP DEFAULT CURRENT_TIMESTAMP, s TEXT DEFAULT CURRENT_TIMESTAMP)");
    run(
        "INSERT INTO t DEFAULT VALUES; INSERT INTO t VALUES ('2024-03-01 09:00:00', '2024-03-01 09:00:00')");
    String ten = "2024-03-01 10:00:00+01";

    assertThat(run("SELECT at FROM t WHERE at = ? AND s = ? AND at = '2024-03-01 09:00'", ten, ten))
        .containsExactly("2024-03-01 09:00:00");
    assertThat(
            run(
                "SELECT rowid FROM t WHERE at BETWEEN datetime('now', '-30 minutes') AND CURRENT_TIMESTAMP"))
        .containsExactly(1L);
  }

  @Test
  void anUncheckedTableKeepsTheTimeThatItsSchemaLooksFor() throws SQLException {
    String index = "CREATE UNIQUE INDEX open ON t (id) WHERE until = '9999-12-31'";
    inPlainSqlite("CREATE TABLE t (id INT, until TIMESTAMP); " + index);
    run("INSERT INTO t VALUES (1, '9999-12-31')");

    assertState("23505", () -> run("INSERT INTO t VALUES (1, ?)", "9999-12-31T00:00"));
    run("DROP TABLE t; CREATE TABLE t (id INT, until TIMESTAMP)");
    assertState("0A000", () -> run(index));
    run(index.replace("-31", "-31 00:00:00") + "; INSERT INTO t VALUES (1, '9999-12-31')");
    assertState("23505", () -> run("INSERT INTO t VALUES (1, '9999-12-31')"));
  }

  @Test
  void aRenamedColumnAndATableFromItsStoredTextStayChecked() throws SQLException {
    run(
        "CREATE TABLE t (a TIMESTAMPTZ DEFAULT CURRENT_TIMESTAMP, b TIMESTAMP DEFAULT CURRENT_TIMESTAMP, c TIME, n INT)");
    run("ALTER TABLE t RENAME a TO \"At\"; ALTER TABLE t DROP c");
    String stored = (String) run("SELECT sql FROM sqlite_schema").get(0);
    run("DROP TABLE t; " + stored + "; INSERT INTO t DEFAULT VALUES");

    assertThat(run("SELECT sql FROM sqlite_schema").toString())
        .containsOnlyOnce("not a TIMESTAMPTZ");
    assertThat(run("SELECT count(*) FROM t JOIN t AS u USING (at) WHERE t.b = at"))
        .containsExactly(1L);
  }

  /** That port marks its times with a collation and a range, and asks for no constraints. */
  @Test
  void thePortOfTheLastReleaseIsServed() {
    String before = "/*troupe TROUPE_TIME_CHECKED Europe/Berlin */";
    behind(before, "CREATE TABLE t (at TIMESTAMPTZ)");
    inPlainSqlite("INSERT INTO t VALUES ('2024-03-01T10:00+01:00'), ('2024-03-01T10:00Z')");

    assertThat(
            behind(
                before,
                "SELECT rowid FROM t WHERE (at COLLATE BINARY >= coalesce(datetime('%1$s' COLLATE TROUPE_TIME_UTC, '-15 hours'), '') AND at BETWEEN '%1$s' COLLATE TROUPE_TIME_UTC AND '%1$s' COLLATE TROUPE_TIME_UTC)"
                    .formatted(NINE)))
        .containsExactly(1L);
  }

  @Test
  void textsSortAsTheirTimesAndAreReadBack() {
    Random random = new Random(1);
    LocalDateTime last = TimeText.EPOCH;
    for (int i = 0; i < 5_000; i++) {
      long step = (long) Math.pow(10, random.nextInt(15));
      LocalDateTime next = last.plusNanos(1_000 * step * random.nextInt(-1, 2));
      for (SqlType type : List.of(SqlType.TIMESTAMP, SqlType.TIMESTAMPTZ)) {
        String text = TimeText.of(next, type);
        assertThat(Integer.signum(text.compareTo(TimeText.of(last, type))))
            .isEqualTo(Integer.signum(next.compareTo(last)));
        assertThat(TimeText.parse(text).map(it -> it.utc(ZoneOffset.UTC))).contains(next);
      }
      last = next;
    }
  }
}
