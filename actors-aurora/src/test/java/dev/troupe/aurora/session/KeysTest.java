package dev.troupe.aurora.session;

import static dev.troupe.aurora.session.Sql.fails;
import static dev.troupe.aurora.session.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.JDBC;

/** Generated keys and the pragmas of foreign keys, beside native SQLite. */
class KeysTest {
  private static final String TABLES =
      """
      DROP TABLE IF EXISTS child; DROP TABLE IF EXISTS parent;
      CREATE TABLE parent (id INTEGER PRIMARY KEY);
      CREATE TABLE child (id INTEGER PRIMARY KEY AUTOINCREMENT, p REFERENCES parent ON DELETE CASCADE);
      INSERT INTO parent VALUES (1); INSERT INTO child VALUES (1, 1);
      """;
  private static final String KEYS =
      "SELECT format('%s / %s', (SELECT group_concat(id) FROM parent), group_concat(id)) FROM child";

  private static MemoryAurora aurora;
  private final SqlSession session = aurora.client().session();

  @BeforeAll
  static void start() {
    aurora = MemoryAurora.start("");
  }

  @AfterAll
  static void stop() {
    aurora.close();
  }

  @BeforeEach
  void createTables() {
    run(session, TABLES);
  }

  @AfterEach
  void close() {
    session.close();
  }

  private void leavesTheSameKeys(String script) throws SQLException {
    try (var sqlite = JDBC.createConnection("jdbc:sqlite::memory:", new Properties());
        var statement = sqlite.createStatement()) {
      statement.executeUpdate(TABLES + script);
      ResultSet keys = statement.executeQuery(KEYS);
      assertThat(run(session, script + ";" + KEYS)).isEqualTo("[[%s]]", keys.getString(1));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {Integer.MAX_VALUE - 1, 5_000_000_000L, Long.MAX_VALUE - 2})
  void aGeneratedKeyFollowsTheLargest(long largest) throws SQLException {
    String values = " (id) VALUES (" + largest + "), (NULL), (NULL);";
    leavesTheSameKeys("INSERT INTO parent" + values + "INSERT INTO child" + values);
  }

  @Test
  void behindTheLastKeyComesARandomOneOrAnError() {
    String last = " (id) VALUES (" + Long.MAX_VALUE + "), (NULL), (NULL);";
    assertThat(
            run(
                session,
                "INSERT INTO parent" + last + "SELECT count(*) > 1 FROM parent WHERE id > 1 << 31"))
        .isEqualTo("[[1]]");
    fails(session.execute("INSERT INTO child" + last), Reason.SQL, "AUTOINCREMENT");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PRAGMA foreign_keys = OFF; DELETE FROM parent; PRAGMA foreign_keys = ON",
        "BEGIN; PRAGMA foreign_keys = OFF; DELETE FROM parent; PRAGMA foreign_keys = ON; END",
        "PRAGMA foreign_keys = OFF; BEGIN IMMEDIATE; PRAGMA foreign_keys = OFF; PRAGMA foreign_keys = ON; DELETE FROM parent; END",
        "PRAGMA defer_foreign_keys = ON; PRAGMA foreign_keys = ON; BEGIN; INSERT INTO child VALUES (2, 2); INSERT INTO parent VALUES (2); END"
      })
  void aPragmaTakesEffect(String script) throws SQLException {
    leavesTheSameKeys(script);

    fails(
        session.executeScript("BEGIN; INSERT INTO child VALUES (9, 9)"), Reason.SQL, "FOREIGN KEY");
  }

  @Test
  void aPragmaThatComesTooLateIsAnError() {
    String script =
        "BEGIN; INSERT INTO parent VALUES (2); PRAGMA foreign_keys = OFF; DELETE FROM parent";

    fails(session.executeScript(script), Reason.REFUSED, "send it before BEGIN");
    assertThat(run(session, KEYS)).isEqualTo("[[1,2 / 1]]");
  }
}
