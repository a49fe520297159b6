package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.postgres.PostgresPortTest.assertState;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** A declared type keeps its values as PostgreSQL does, or is refused. */
@Timeout(120)
class ColumnTypesTest extends OnePort {
  @BeforeEach
  void empty() throws SQLException {
    run("DROP TABLE IF EXISTS t, other");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          INTERVAL | BIGINT
          money | NUMERIC(15, 2)
          TIME WITH TIME ZONE | TIMESTAMPTZ
          jsonb | TEXT
          INTEGER[] | JSON functions
          CHAR(3) | VARCHAR(n)
          FLOAT4 | DOUBLE PRECISION
          inet | TEXT
          mood | TEXT
          """)
  void aTypeBeyondTheListNamesTheOneToUse(String type, String instead) throws SQLException {
    assertThatThrownBy(() -> run("CREATE TABLE t (x " + type + ")")).hasMessageContaining(instead);
    run("CREATE TABLE t (id INT)");
    assertState("0A000", () -> run("ALTER TABLE t ADD x " + type));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM t WHERE keep < '7 days'",
        "DELETE FROM t WHERE keep IN ('720 hours')",
        "SELECT id FROM t ORDER BY keep",
        "SELECT keep FROM t ORDER BY 1",
        "SELECT max(keep) FROM t",
        "SELECT DISTINCT * FROM t",
        "SELECT keep FROM t UNION SELECT '1 day'",
        "SELECT count(*) FROM t GROUP BY coalesce(keep, '0')",
        "SELECT 1 FROM t JOIN t AS b USING (keep)",
        "CREATE TABLE other AS SELECT keep FROM t",
        "CREATE UNIQUE INDEX i ON t (keep)",
        "DELETE FROM t WHERE price > '$100.00'",
        "DELETE FROM t WHERE price > 100",
        "SELECT id FROM t ORDER BY price",
        "SELECT sum(price) FROM t",
        "SELECT CAST(price AS NUMERIC) FROM t",
        "UPDATE t SET bits = '0101'"
      })
  void anExistingColumnOfSuchATypeIsOnlyReadAndWritten(String sql) throws SQLException {
    inPlainSqlite("CREATE TABLE t (id INT, keep INTERVAL, price MONEY, bits BIT(4), doc JSONB)");
    run(
        "INSERT INTO t VALUES (1, '30 days', '$3.00', NULL, '{\"a\": 1}'), (2, ?, '$1,200.50', NULL, NULL)",
        "1 year");

    assertState("0A000", () -> run(sql));
    assertThat(run("SELECT keep, price FROM t WHERE keep IS NOT NULL ORDER BY id"))
        .containsExactly("30 days", "$3.00", "1 year", "$1,200.50");
    assertThat(run("SELECT id FROM t WHERE CAST(keep AS TEXT) = '1 year' OR doc ->> 'a' = 1"))
        .containsExactly(1L, 2L);
  }

  @Test
  void moneyThatHoldsNumbersStillCounts() throws SQLException {
    inPlainSqlite("CREATE TABLE t (price MONEY); INSERT INTO t VALUES (0.1), (0.2), (1200.5)");

    assertThat(run("SELECT sum(price) FROM t WHERE price < 100")).containsExactly(0.3);
    assertThat(run("SELECT price FROM t WHERE ? < price", 12)).containsExactly(1200.5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1234567890123456789012345",
        "1.123456789012345678",
        "0.30000000000000004",
        "1e-400"
      })
  void noDigitIsLost(String number) throws Exception {
    run("CREATE TABLE t (x NUMERIC, s TEXT, r REAL)");
    run("INSERT INTO t (s, r) VALUES (?, ?)", number, number);
    for (String value :
        "#,'#','#'::numeric,CAST('#' AS NUMERIC),s,CAST(s AS NUMERIC),coalesce(x, #)"
            .split(",(?! )", -1)) {
      assertState("0A000", () -> run("UPDATE t SET x = " + value.replace("#", number)));
    }
    assertState("0A000", () -> run("INSERT INTO t (x) VALUES (?)", number));
    assertState("0A000", () -> run("INSERT INTO t (x) SELECT " + number));
    assertState("0A000", () -> run("SELECT ?::numeric", number));
    assertState("0A000", () -> run("SELECT x FROM t UNION SELECT " + number));
    assertState("0A000", () -> run("ALTER TABLE t ADD y NUMERIC DEFAULT " + number));
    try (PreparedStatement declared = db.prepareStatement("UPDATE t SET x = ?")) {
      declared.setBigDecimal(1, new BigDecimal(number));
      assertState("0A000", declared::execute);
    }
    StringReader line = new StringReader(number + "\n");
    assertState(
        "0A000",
        () -> db.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY t (x) FROM STDIN", line));

    assertThat(run("SELECT x, s, r FROM t")).containsExactly(null, number, Double.valueOf(number));
  }

  @Test
  void aLongWholeNumberFindsTheDoubleOrNumericThatItBecame() throws SQLException {
    String odd = "9007199254740993";
    run("CREATE TABLE t (r DOUBLE PRECISION); CREATE TABLE other (x NUMERIC)");
    run("INSERT INTO t VALUES ('" + odd + "')");
    run("INSERT INTO other VALUES (" + odd + "), (" + odd + " - 1)");

    assertThat(run("SELECT rowid FROM t WHERE r = ?", odd)).containsExactly(1L);
    assertThat(run("SELECT rowid FROM t WHERE r >= '" + odd + "'")).containsExactly(1L);
    assertThat(run("SELECT rowid FROM other WHERE x = ?", odd)).containsExactly(1L);
  }

  @Test
  void literalsWithAPointCalculateInDecimal() throws SQLException {
    run("CREATE TABLE t (n INTEGER); INSERT INTO t VALUES (1), (3), (3)");

    assertThat(run("SELECT round(sum(n) * 0.145, 2), sum(n * 1.15), 0.1 + 0.2 FROM t"))
        .containsExactly(1.02, 8.05, 0.3);
    assertThat(
            run(
                "SELECT round(n * 1.005, 2), n * 1.0 / 2, 100.0 / (n - 1) FROM t WHERE n * 0.1 + 0.2 = 0.3"))
        .containsExactly(1.01, 0.5, null);
  }

  @Test
  void aNumberFromJsonLosesNoDigit() throws SQLException {
    run("CREATE TABLE t (x NUMERIC)");
    String insert = "INSERT INTO t VALUES (json_extract('[%s]', '$[0]')) RETURNING x";

    assertThat(run(insert.formatted("19.99"))).containsExactly(19.99);
    assertState("0A000", () -> run(insert.formatted("1.123456789012345678")));
  }

  @Test
  void aCalculationKeepsItsDigitsOrFails() throws SQLException {
    run("CREATE TABLE t (x NUMERIC); INSERT INTO t VALUES (1.23456789)");

    assertState("0A000", () -> run("SELECT x * x FROM t"));
    assertState("0A000", () -> run("UPDATE t SET x = x / 7"));
    assertThat(run("UPDATE t SET x = round(x * x, 4) / 2 WHERE x * x > 1.5 RETURNING x"))
        .containsExactly(0.7621);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '~',
      value = {
        "INTEGER, 1.5, 22P02",
        "BIGINT, 12345678901234567890123, 22P02",
        "SMALLINT, 70000, 22003",
        "REAL, 'NaN', 22P02",
        "VARCHAR(3), 'four', 22001",
        "UUID, 'none', 22P02",
        "TIMESTAMP, 'soon', 22007",
        "TIMESTAMPTZ, 1700000000, 22007"
      })
  void aColumnTakesOnlyValuesOfItsType(String type, String value, String state)
      throws SQLException {
    run("CREATE TABLE t (id INT, x " + type + ", CHECK (id > 0))");

    assertState(state, () -> run("INSERT INTO t (x) VALUES (" + value + ")"));
    assertState("23514", () -> run("INSERT INTO t (id) VALUES (0)"));
    assertThatThrownBy(() -> inPlainSqlite("INSERT INTO t (x) VALUES (" + value + ")"))
        .hasMessageContaining("CHECK");
  }

  @Test
  void aUuidIsStoredInLowerCase() throws SQLException {
    String key = "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11";
    run("CREATE TABLE t (u UUID PRIMARY KEY); INSERT INTO t VALUES ('{" + key + "}')");

    assertState("23505", () -> run("INSERT INTO t VALUES (?)", key.replace("-", "")));
    assertThat(run("SELECT u FROM t WHERE u <= ?", key))
        .containsExactly("a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11");

    inPlainSqlite("CREATE TABLE other (u UUID); INSERT INTO other VALUES ('" + key + "')");
    assertThat(run("SELECT count(*) FROM t JOIN other ON t.u = other.u")).containsExactly(1L);
    assertState("0A000", () -> run("SELECT count(*) FROM t JOIN other USING (u)"));
  }

  @Test
  void aColumnIsAddedWithoutAResult() throws SQLException {
    run("CREATE TABLE t (id INT); INSERT INTO t VALUES (1)");
    try (PreparedStatement add = db.prepareStatement("ALTER TABLE t ADD n INT DEFAULT 2")) {
      assertThat(add.getMetaData()).isNull();
      assertThat(add.execute()).isFalse();
    }
    assertThat(run("SELECT n FROM t")).containsExactly(2L);
  }
}
