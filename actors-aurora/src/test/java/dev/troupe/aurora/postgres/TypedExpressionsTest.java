package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.postgres.PostgresPortTest.assertState;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** Dates, times and numerics in expressions, also in syntax that PostgreSQL cannot judge. */
@Timeout(120)
class TypedExpressionsTest extends OnePort {
  private static final List<String> UNTOUCHED =
      List.of(
          "SELECT b.*, 1. , .5e-1, 0x1F, x'00', 'a' 'b', [n] `m` FROM main.bill b NOT INDEXED LIMIT 1, 2",
          "SELECT n IS NOT DISTINCT FROM 2, n NOT NULL, n NOT IN (), 'a' NOT LIKE 'b' ESCAPE 'c' FROM bill",
          "SELECT a.id FROM (bill a LEFT JOIN bill b USING (id, due)), json_each('[1]') j ON j.value = a.id",
          "WITH c(k) AS NOT MATERIALIZED (VALUES (1), (2)) SELECT id FROM bill WHERE id IN c AND EXISTS (SELECT * FROM bill)",
          "SELECT count(*) FILTER (WHERE n) OVER w, sum(n) OVER (w RANGE 1 PRECEDING) FROM bill WINDOW w AS (ORDER BY n)",
          "SELECT group_concat(due, ' ' ORDER BY id DESC) AS every FROM bill GROUP BY n HAVING every > ''",
          "WITH RECURSIVE d(x) AS (SELECT '2024-03-01' UNION ALL SELECT date(x, '+1 day') FROM d WHERE x < '2024-03-04') SELECT x, n FROM d LEFT JOIN bill ON due = x",
          "SELECT julianday(due) - julianday('2024-01-01'), strftime('%Y', at) + 1, due LIKE '2024-03%' FROM bill",
          "SELECT json_object('d', due, 'p', price) ->> 'p', name FROM bill, sqlite_schema, pragma_user_version",
          "SELECT n AS window, n left_over, 1 AS \"from\" FROM bill WHERE (id, n) IN (VALUES (1, 2))",
          "UPDATE OR IGNORE bill AS b SET (n, due) = (SELECT o.n, o.due) FROM bill o WHERE o.id = b.id RETURNING id",
          "INSERT INTO bill SELECT * FROM bill WHERE 1 ON CONFLICT (id) DO UPDATE SET n = excluded.n WHERE n ON CONFLICT DO NOTHING RETURNING n");

  /** The table is unchecked. The first row's time is the earlier one, and has the later text. */
  @BeforeEach
  void fill() throws SQLException {
    run("SET TIME ZONE 'UTC'; DROP TABLE IF EXISTS bill, other; DROP VIEW IF EXISTS v");
    inPlainSqlite(
        """
        CREATE TABLE bill (id INTEGER PRIMARY KEY, due DATE, n INTEGER, price NUMERIC(6,2), at TIMESTAMPTZ);
        CREATE INDEX bill_at ON bill (at);
        INSERT INTO bill VALUES (1, '2024-03-01', 2, 0.1, '2024-03-02T01:00:00+09:00'),
          (2, '2024-05-30', 2, 0.2, '2024-03-01 20:00:00')
        """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM bill WHERE due > '2024-06-01'::date - 7",
        "UPDATE bill SET due = due + '7'::int",
        "UPDATE bill SET due = 2024-03-01",
        "SELECT due AS d FROM bill WHERE d + 1",
        "SELECT (SELECT max(d) FROM (SELECT iif(n, (due), NULL) d FROM bill)) - 1",
        "SELECT column1 + 1 FROM (VALUES (NULL), (date('now')))",
        "DELETE FROM bill RETURNING bill.due % 7",
        "INSERT INTO bill (id) VALUES (1) ON CONFLICT DO UPDATE SET n = excluded.due - 1",
        "CREATE VIEW v AS SELECT due + 1 FROM bill",
        "CREATE INDEX i ON bill (due - 1)",
        "CREATE TABLE other (a DATE CHECK (b - a < 30), b DATE)",
        "CREATE TABLE other AS SELECT due FROM bill; SELECT due + 1 FROM other",
        "CREATE TRIGGER r AFTER INSERT ON bill BEGIN UPDATE bill SET n = new.due + 1; END"
      })
  void countingWithADateIsRefusedWithSqlitesForm(String sql) throws SQLException {
    assertState("0A000", () -> run(sql));
    assertThatThrownBy(() -> run(sql)).hasMessageContaining("date(x, '+7 days')");
    assertThat(run("SELECT due FROM bill")).containsExactly("2024-03-01", "2024-05-30");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          SELECT '5'::numeric / n FROM bill                            | [2.5, 2.5]
          SELECT price * 0.3333333333333333 > 0.04 FROM bill           | [0, 1]
          SELECT sum(price) = 0.3, avg(price) FROM bill                | [1, 0.15]
          UPDATE bill SET price = price * 26.75 RETURNING price        | [2.68, 5.35]
          SELECT id FROM bill ORDER BY at DESC LIMIT 1                 | [2]
          SELECT id FROM bill ORDER BY at COLLATE BINARY DESC LIMIT 1  | [1]
          SELECT id FROM bill WHERE at = (SELECT min(at) FROM bill)    | [1]
          SELECT count(*) FROM (SELECT DISTINCT * FROM bill)           | [2]
          SELECT count(at) FROM (SELECT * FROM bill UNION SELECT * FROM bill) | [2]
          """)
  void anExpressionHasPostgresAnswer(String sql, String values) throws SQLException {
    assertThat(run(sql)).hasToString(values);
  }

  @Test
  void aDateLosesItsHour() throws SQLException {
    String noon = "2024-04-01T12:00:00.000+02:00";
    run("UPDATE bill SET due = ? WHERE id = 1", noon.replace("T12", "T01"));
    assertThat(run("DELETE FROM bill WHERE due < ? RETURNING id", noon)).isEmpty();
    assertThat(run("SELECT id FROM bill WHERE due = '2024-04-01'")).containsExactly(1L);
    inPlainSqlite("UPDATE bill SET due = '" + noon + "' WHERE id = 2");
    assertThat(run("SELECT id FROM bill WHERE due = ?", noon)).containsExactly(1L, 2L);
    assertThat(
            run(
                "UPDATE bill SET due = substr(due, 1, 10) WHERE typeof(due) = 'text' AND due LIKE '____-__-___%' RETURNING due"))
        .containsExactly("2024-04-01");
  }

  @Test
  void aTimeIsRoundedAndMovedForItsColumn() throws SQLException {
    run("CREATE TABLE other (at TIMESTAMP(0), opens TIME(1))");
    assertThat(
            run(
                "INSERT INTO other VALUES (?, ?) RETURNING *",
                "2024-02-29T23:59:59.6Z",
                "10:00:00.25"))
        .containsExactly("2024-03-01 00:00:00", "10:00:00.3");
    assertThat(run("INSERT INTO other (at) SELECT at FROM bill RETURNING date(at)"))
        .containsExactly("2024-03-01", "2024-03-01");
  }

  @ParameterizedTest
  @ValueSource(strings = {"20240301", "2024-3-1", "today", "March 1, 2024"})
  void aCalculatedDateMeetsNoOtherSpelling(String day) {
    assertThatThrownBy(() -> run("DELETE FROM bill WHERE '2024-04-01'::date < ?", day))
        .hasMessageContaining("CAST it");
    assertState("0A000", () -> run("DELETE FROM bill WHERE '2024-04-01'::date < '" + day + "'"));
  }

  @Test
  void aValueTakesTheTypeOfItsNearestNeighbour() throws SQLException {
    assertThat(run("SELECT id FROM bill WHERE due < coalesce(?, at)", "2024-03-01T12:00:00Z"))
        .containsExactly(1L);
    assertThat(run("SELECT id FROM bill WHERE nullif(due, date('now')) = '2024-03-01T09:00'"))
        .containsExactly(1L);
  }

  @Test
  void aTableFromAQueryKeepsItsTypesAndIsMadeWholeOrNotAtAll() throws SQLException {
    assertState("22012", () -> run("CREATE TABLE other AS SELECT price / 0 FROM bill"));
    for (int i = 0; i < 2; i++) {
      run(
          "CREATE TABLE IF NOT EXISTS other AS SELECT *, price * 50 AS more FROM bill WHERE id = ?",
          "1");
    }
    assertThat(run("SELECT more / n FROM other WHERE due >= '2024-03-01 12:00:00'"))
        .containsExactly(2.5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"SELECT DISTINCT price / 3 FROM bill", "SELECT price / 3 FROM bill GROUP BY 1"})
  void quotientsAreNotToldApart(String sql) {
    assertState("0A000", () -> run(sql));
  }

  private void nameZone(String zone) throws SQLException {
    run("SET TIME ZONE '" + zone + "'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Asia/Tokyo", "GMT-09:00"})
  void aDayBeginsInTheSessionsZone(String zone) throws SQLException {
    run("UPDATE bill SET at = iif(id = 1, '2024-03-01 23:30Z', '2024-03-01 05:00-11:00')");
    nameZone(zone);
    for (String day : List.of("'2024-03-02'::date", "'2024-03-02'", "date(at)")) {
      assertThat(run("DELETE FROM bill WHERE at < " + day + " RETURNING id")).as(day).isEmpty();
      assertThat(run("SELECT count(*) FROM bill WHERE at >= " + day)).as(day).containsExactly(2L);
    }
    assertThat(run("SELECT id FROM bill WHERE at >= ?", "2024-03-02 +09")).hasSize(2);
    assertThat(run("UPDATE bill SET due = at RETURNING due, date(at), date(at, '+0 days')"))
        .containsOnly("2024-03-02");
    assertThat(run("SELECT date(at, '+00:00') FROM bill")).containsOnly("2024-03-01");
    assertThat(run("EXPLAIN QUERY PLAN SELECT * FROM bill WHERE at > CURRENT_DATE").toString())
        .contains("bill_at");
  }

  /** At every hour, one of these has another day than UTC. */
  @ParameterizedTest
  @CsvSource({"Pacific/Kiritimati, +14:00", "GMT+12, -12:00"})
  void todayIsTheSessions(String zone, String offset) throws SQLException {
    nameZone(zone);
    List<Object> days =
        run(
            "UPDATE bill SET at = CURRENT_TIMESTAMP RETURNING date('now', '"
                + offset
                + "'), CURRENT_DATE, date('now'), date(at)");
    assertThat(days).containsOnly(days.get(0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          UPDATE bill SET due = '2024-02-30'                     | that exist
          UPDATE bill SET due = '2024-03'                        | that exist
          UPDATE bill SET at = '2024-03-01 25:00'                | that exist
          INSERT INTO bill (due) SELECT '2023-02-29'             | that exist
          CREATE TABLE other (x NUMERIC(5, -2))                  | round(x, -2)
          SELECT CAST(n AS NUMERIC(5, -2)) FROM bill             | round(x, -2)
          SELECT 1 FROM bill WHERE price = 12345678901234567.88  | TEXT column
          SELECT 1 FROM bill WHERE due < date '2024-05-01'       | ::date
          SELECT '1'::numeric(10, 2)                             | CAST(x AS NUMERIC(10, 2))
          """)
  void aRefusalNamesTheFormToWrite(String sql, String form) {
    assertThatThrownBy(() -> run(sql)).hasMessageContaining(form);
  }

  @Test
  void countingWithADriversDateOrAnIntervalNamesTheForm() throws SQLException {
    assertThatThrownBy(() -> run("SELECT 1 FROM bill WHERE due > ? - 7", "2024-06-01"))
        .hasMessageContaining("date(x, '+7 days')");
    inPlainSqlite("CREATE TABLE other (x INTERVAL); INSERT INTO other VALUES ('01:30:00')");
    assertState("0A000", () -> run("SELECT sum(x) FROM other"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          TIMESTAMP | ('2024-04-01 02:00+09:00') | date(x, '+1 day') FROM other | [2024-04-02]
          INTEGER   | ('17.99'::numeric * '0.5'::float8) | x FROM other | [9]
          NUMERIC   | (5), (7)   | CAST(x * '0.5'::float8 AS INTEGER) FROM other | [2, 4]
          NUMERIC   | (0.2), (1) | rowid FROM other ORDER BY (x / 7) / abs(x), rowid | [2, 1]
          NUMERIC   | (1), (0.2) | k FROM (SELECT rowid k, x / 7 / x AS x FROM other ORDER BY x DESC, k LIMIT 1) | [2]
          NUMERIC   | (0.2), (1) | a.rowid FROM other a, other b WHERE a.x / 7 / a.x < b.x / 7 / b.x | [2]
          NUMERIC   | (3), (1)   | * FROM (SELECT x / 2 AS y FROM other) ORDER BY y, 1 | [0.5, 1.5]
          NUMERIC   | (2), (1)   | (SELECT x / o.x FROM other ORDER BY 1) = 1 FROM other o | [0, 1]
          NUMERIC   | (2), (1)   | avg(x) AS x FROM other GROUP BY rowid ORDER BY x | [1.0, 2.0]
          """)
  void aColumnGivesPostgresAnswer(String type, String rows, String query, String values)
      throws SQLException {
    run("CREATE TABLE other (x " + type + ")");
    run("INSERT INTO other VALUES " + rows);
    assertThat(run("SELECT " + query)).hasToString(values);
  }

  @Test
  void copyRoundsAndDropsHours() throws Exception {
    db.unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY bill (due, price) FROM STDIN", new StringReader("2024-04-01 12:00\t1.005\n"));
    assertThat(run("SELECT due, price FROM bill WHERE id = 3")).containsExactly("2024-04-01", 1.01);
  }

  @Test
  void aFailedCalculationHasNoEffect() throws SQLException {
    assertState("22003", () -> run("UPDATE bill SET price = price * 60000"));
    assertState("22012", () -> run("UPDATE bill SET price = 1 / (price - 0.2)"));
    assertState("0A000", () -> run("SELECT price + 1234567890123456 FROM bill"));
    assertThat(run("SELECT price FROM bill")).containsExactly(0.1, 0.2);
  }

  @Test
  void otherSessionsAndTheSchemaStayPlainSqlite() throws SQLException {
    run("CREATE VIEW v AS SELECT sum(price) AS total FROM bill");
    run("CREATE TABLE other (total NUMERIC(8,2), day DATE DEFAULT CURRENT_TIMESTAMP)");
    run(
        "CREATE TRIGGER r AFTER DELETE ON bill BEGIN INSERT INTO other (total) SELECT old.price * 3; END");
    assertThat(run("SELECT v.total FROM v")).containsExactly(0.3);
    assertThat(inPlainSqlite("SELECT total, due + 7 FROM v, bill LIMIT 1"))
        .containsExactly(0.1 + 0.2, 2031L);
    run("DELETE FROM bill WHERE id = 1");
    assertThat(run("SELECT total, length(day) FROM other")).containsExactly(0.3, 10L);
    assertThat(run("SELECT sql FROM sqlite_schema").toString())
        .doesNotContainPattern("(?i)troupe_(t|s|a)");
  }

  @Test
  void aTableCanBeMadeAgainFromItsStoredText() throws SQLException {
    run(
        "CREATE TABLE other (a TIMESTAMP, b TIMESTAMP CHECK (b > a), p NUMERIC(6,2), q NUMERIC(6,2) AS (round(p / 3, 2) + p))");
    Object stored = run("SELECT sql FROM sqlite_schema WHERE name = 'other'").get(0);
    run("DROP TABLE other; " + stored);
    assertThat(
            run("INSERT INTO other VALUES ('2024-03-01T09:00', '2024-03-01 10:00', 1) RETURNING q"))
        .containsExactly(1.33);
  }

  @Test
  void aStatementIsCheckedAgainAfterTheSchemaHasChanged() throws SQLException {
    inPlainSqlite("CREATE VIEW v AS SELECT n AS x FROM bill");
    assertThat(run("SELECT x + 1 FROM v")).containsExactly(3L, 3L);
    inPlainSqlite("DROP VIEW v");
    inPlainSqlite("CREATE VIEW v AS SELECT due AS x FROM bill");
    assertState("0A000", () -> run("SELECT x + 1 FROM v"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "* FROM bill ORDER BY at DESC LIMIT 5",
        "max(at) FROM bill",
        "* FROM bill WHERE at > datetime('now', '-1 day')",
        "* FROM bill a JOIN bill b ON a.at = b.at WHERE a.id = 1"
      })
  void anOrderByTimeKeepsItsIndex(String query) throws SQLException {
    assertThat(run("EXPLAIN QUERY PLAN SELECT " + query).toString())
        .contains("bill_at")
        .doesNotContain("SCAN");
  }

  @Test
  void theRestOfSqlitesGrammarKeepsItsAnswers() throws SQLException {
    for (String sql : UNTOUCHED) {
      assertThat(run(sql).toArray()).as(sql).isEqualTo(inPlainSqlite(sql).toArray());
    }
  }

  @Test
  void aDamagedStatementRunsOrFailsAsAMistake() {
    Random random = new Random(1);
    for (int i = 0; i < Integer.getInteger("damaged.statements", 500); i++) {
      List<String> words =
          new ArrayList<>(
              List.of(UNTOUCHED.get(random.nextInt(UNTOUCHED.size())).split(" |(?=[(),])", -1)));
      words.set(
          random.nextInt(words.size()),
          random.nextBoolean() ? "" : words.get(random.nextInt(words.size())));
      String sql = "EXPLAIN QUERY PLAN " + String.join(" ", words);
      try {
        run(sql);
      } catch (SQLException e) {
        assertThat(e.getSQLState()).as(sql).matches("42...|22...|0A000");
        assertThat(e.getMessage()).as(sql).doesNotContain("unclear");
      }
    }
  }
}
