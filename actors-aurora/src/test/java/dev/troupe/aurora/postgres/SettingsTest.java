package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.postgres.PostgresPortTest.assertState;
import static dev.troupe.aurora.postgres.PostgresPortTest.connect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.aurora.port.Ports;
import dev.troupe.aurora.session.MemoryAurora;
import dev.troupe.net.users.Users;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** A setting takes effect, or is an error. */
@Timeout(120)
class SettingsTest {
  private static final String REBUILD =
      """
      CREATE TABLE fresh (id INTEGER PRIMARY KEY); PRAGMA foreign_keys=OFF;
      INSERT INTO fresh SELECT id FROM parent; DROP TABLE parent; ALTER TABLE fresh RENAME TO parent;
      PRAGMA foreign_keys=ON
      """;

  private static MemoryAurora aurora;
  private static PostgresPort port;

  @BeforeAll
  static void start() throws Exception {
    aurora = MemoryAurora.start("");
    port =
        new PostgresPort(
            PortState.of(aurora.client(), new Users(), Ports.settings(""), () -> true), 0);
    try (Connection db = connect(port, "db")) {
      db.createStatement()
          .execute(
              """
          CREATE TABLE parent (id INTEGER PRIMARY KEY); INSERT INTO parent VALUES (1);
          CREATE TABLE child (p REFERENCES parent ON DELETE CASCADE); INSERT INTO child VALUES (1)
          """);
    }
  }

  @AfterAll
  static void stop() {
    port.close();
    aurora.close();
  }

  private static String value(Statement sql, String query) throws SQLException {
    ResultSet rows = sql.executeQuery(query);
    assertThat(rows.next()).isTrue();
    return rows.getString(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "extended"})
  void aRebuildInOneQueryKeepsTheChildRows(String mode) throws SQLException {
    try (Connection db = connect(port, "db?preferQueryMode=" + mode);
        Statement sql = db.createStatement()) {
      sql.execute(REBUILD);
      assertThat((Throwable) sql.getWarnings())
          .hasMessageContaining("commits the statements before");
      assertState("0A000", () -> sql.execute("BEGIN;" + REBUILD));
      sql.execute("ROLLBACK");
      // A pragma that changes nothing commits nothing.
      assertState(
          "23503",
          () ->
              sql.execute(
                  "DELETE FROM child; PRAGMA foreign_keys=ON; INSERT INTO child VALUES (2)"));

      assertThat(value(sql, "SELECT count(*) FROM child")).isEqualTo("1");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          standard_conforming_strings | ON        | on
          standard_conforming_strings | TRUE      | on
          client_min_messages         | WARNING   | warning
          IntervalStyle               | ISO_8601  | iso_8601
          DateStyle                   | iso, dmy  | ISO, DMY
          TimeZone                    | utc       | UTC
          statement_timeout           | 120000    | 2min
          """)
  void aSettingIsReportedAsPostgresSpellsIt(String name, String sent, String reported)
      throws SQLException {
    try (Connection db = connect(port, "db");
        Statement sql = db.createStatement()) {
      sql.execute("SET " + name + " = " + sent);
      assertThat(value(sql, "SHOW " + name)).isEqualTo(reported);
      assertThat(db.unwrap(PGConnection.class).getParameterStatus(name)).isIn(reported, null);
    }
  }

  @Test
  void setActsOrFails() throws SQLException {
    try (Connection db = connect(port, "db");
        Statement sql = db.createStatement()) {
      assertState("25006", () -> sql.execute("SET TRANSACTION READ ONLY; DELETE FROM child"));
      assertState("25P01", () -> sql.execute("SET TRANSACTION READ ONLY"));
      assertState("22023", () -> sql.execute("SET search_path = tenant"));
      assertState("22023", () -> sql.execute("SET extra_float_digits = -3"));
      assertState("22023", () -> sql.execute("SET TIME ZONE 'Asia/Nowhere'"));
      sql.execute("SET TIME ZONE 'UTC'; SET TIME ZONE INTERVAL '+00:00' HOUR TO MINUTE");
      sql.execute("SET search_path = \"$user\", public; SET client_min_messages = error; COMMIT");

      assertThat((Throwable) sql.getWarnings()).isNull();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          SET search_path = tenant              | SET search_path = public
          SET SCHEMA 'tenant'                   | RESET search_path
          SET ROLE reader                       | SET ROLE NONE
          SET SESSION AUTHORIZATION reader      | RESET SESSION AUTHORIZATION
          SET transaction_read_only = on        | RESET transaction_read_only
          SET standard_conforming_strings = off | RESET ALL
          """)
  void nothingRunsBehindARefusedSettingUntilItIsTakenBack(String set, String back)
      throws SQLException {
    try (Connection db = connect(port, "db");
        Statement sql = db.createStatement()) {
      assertThatThrownBy(() -> sql.execute(set)).isInstanceOf(SQLException.class);
      assertState("55000", () -> sql.execute("DELETE FROM child"));
      assertState("55000", () -> sql.execute("SELECT * FROM child"));
      sql.execute(back);

      assertThat(value(sql, "SELECT count(*) FROM child")).isEqualTo("1");
    }
  }

  @Test
  void aRefusedSettingThatTheClientNoLongerCountsOnStopsNothing() throws SQLException {
    try (Connection db = connect(port, "db");
        Statement sql = db.createStatement()) {
      assertState("42704", () -> sql.execute("SET transaction_read_only = off"));
      sql.execute("CREATE SCHEMA IF NOT EXISTS public");
      sql.execute("BEGIN");
      assertState("22023", () -> sql.execute("SET search_path = tenant"));
      sql.execute("ROLLBACK");

      assertThat(value(sql, "SELECT count(*) FROM child")).isEqualTo("1");
    }
  }

  @Test
  void otherRefusedSettingsStopOnlyWhatDependsOnThem() throws SQLException {
    try (Connection db = connect(port, "db");
        Statement sql = db.createStatement()) {
      sql.execute("SET TIME ZONE 'UTC'; SET default_transaction_read_only = true");
      assertState("42704", () -> sql.execute("SET lock_timeout = 0"));
      sql.execute("SET TIME ZONE 'Asia/Tokyo'");

      assertState("0A000", () -> sql.execute("SELECT time('12:00', 'localtime')"));
      assertState("25006", () -> sql.execute("DELETE FROM child"));
      assertThat(value(sql, "SELECT count(*) FROM child")).isEqualTo("1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"CREATE DATABASE test", "CREATE SCHEMA IF NOT EXISTS tenant"})
  void aScriptEndsWhereItAsksForTablesOfItsOwn(String create) throws SQLException {
    try (Connection db = connect(port, "db");
        Statement sql = db.createStatement()) {
      assertState("42P06", () -> sql.execute("CREATE SCHEMA public"));
      assertThatThrownBy(() -> sql.execute(create)).hasMessageContaining("the same tables");

      assertThat(db.isValid(60)).isFalse();
    }
  }

  @Test
  void soDoTheSettingsOfALogin() throws SQLException {
    assertState("42704", () -> connect(port, "db?options=-c%20role=reader"));
    assertState("22023", () -> connect(port, "db?currentSchema=tenant"));
    try (Connection db =
        connect(port, "db?options=--default-transaction-read-only=on%20-c%20jit=off")) {
      assertThat((Throwable) db.getWarnings()).hasMessageContaining("\"jit\" has no effect");
      assertState("25006", () -> db.createStatement().execute("DELETE FROM child"));
    }
  }

  @Test
  void statementTimeoutEndsACopy() throws SQLException {
    try (Connection db = connect(port, "db");
        Statement sql = db.createStatement()) {
      sql.execute(
          "CREATE TABLE slow (a); CREATE TRIGGER r AFTER INSERT ON slow BEGIN SELECT ("
              + Ports.ENDLESS
              + "); END");
      sql.execute("SET statement_timeout = 50");

      assertThatThrownBy(
              () ->
                  db.unwrap(PGConnection.class)
                      .getCopyAPI()
                      .copyIn("COPY slow FROM STDIN", new StringReader("1\n")))
          .hasMessageFindingMatch("cancelled|statement_timeout");
    }
  }
}
