package dev.troupe.aurora.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

class TemplateTest {
  private static final List<String> SHAPES =
      List.of(
          "SELECT _, a = _ FROM t WHERE a = _ AND b >= _ ORDER BY 1, _",
          "SELECT b FROM t WHERE c != _ UNION SELECT c = _ FROM t WHERE b = _ LIMIT 9",
          "SELECT (SELECT count(*) FROM t WHERE b = _) FROM t WHERE rowid = _",
          "UPDATE t SET a = a + _, b = _, c = -_ WHERE c <= _ RETURNING a = _, b, c",
          "INSERT INTO t VALUES (_, _, _), (_, _, _) RETURNING *, _",
          "DELETE FROM t WHERE b = _ RETURNING rowid");
  private static final List<String> PIECES =
      List.of(
          ("0|1|2|007|-1|+ 2|1.5|1e+2|1.|.5|0x1e+1|1_0|999999999999999999|9223372036854775808|NULL"
                  + "|''|'1'|'it''s'|'a' + 1|'a'1|x'01'|'open|a|(1)|1 - 2|1 IS 1|/* = 1 */ 1|?1|,")
              .split("\\|", -1));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE t SET a = a + -5 WHERE id = 7; | UPDATE t SET a = a + -? WHERE id = ?; | [5, 7]
          SELECT 1 FROM t WHERE v = 'a''b' ORDER BY 1 | SELECT 1 FROM t WHERE v = ? ORDER BY 1 | [a'b]
          INSERT INTO t VALUES (1, abs(2), 3.5) | INSERT INTO t VALUES (?, abs(2), 3.5) | [1]
          """)
  void plainValuesBecomeParameters(String text, String sql, String values) {
    assertThat(Template.of(text).sql()).isEqualTo(sql);
    assertThat(Template.of(text).values()).hasToString(values);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT a = 1, 2 FROM t ORDER BY 1",
        "SELECT a FROM t WHERE a + 1 = b AND b = 1 + a AND v ->> 'x' = substr(v, 2)",
        "SELECT a FROM t WHERE a = 1 AND b = :b",
        "SELECT a FROM t WHERE v = 'a\0b'",
        "INSERT INTO t VALUES (1) ON CONFLICT (a) WHERE b = 1 DO NOTHING",
        "CREATE INDEX i ON t (a) WHERE b = 1"
      })
  void literalsWhoseTextMayCountStay(String text) {
    assertThat(Template.of(text)).isNull();
  }

  @Test
  void aTemplateThatCompilesDoesWhatItsTextDoes() throws SQLException {
    int compared = 0;
    try (var db = new SQLiteDataSource().getConnection();
        var setUp = db.createStatement()) {
      setUp.executeUpdate(
          "CREATE TABLE t (a INT, b TEXT, c);"
              + " INSERT INTO t VALUES (0, 1, 2), (1, '', '1'), (2, 7, 1.5), (7, 'it''s', NULL)");
      db.setAutoCommit(false);
      for (int seed = 0; seed < 5_000; seed++) {
        Random random = new Random(seed);
        String text =
            Pattern.compile("_")
                .matcher(pick(SHAPES, random))
                .replaceAll(gap -> Matcher.quoteReplacement(pick(PIECES, random)));
        Template template = Template.of(text);
        List<Object> shared = template == null ? null : run(db, template.sql(), template.values());
        if (shared != null) {
          assertThat(shared).as("seed %s: %s", seed, text).isEqualTo(run(db, text, List.of()));
          compared++;
        }
      }
    }
    assertThat(compared).isGreaterThan(500);
  }

  private static String pick(List<String> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }

  /** The names, types and values of its result, or null if native SQLite rejects it. */
  private static List<Object> run(java.sql.Connection db, String sql, List<Object> values)
      throws SQLException {
    try (PreparedStatement statement = db.prepareStatement(sql)) {
      for (int i = 0; i < values.size(); i++) {
        statement.setObject(i + 1, values.get(i));
      }
      List<Object> all = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            Object value = rows.getObject(i);
            all.add(rows.getMetaData().getColumnLabel(i));
            all.add(value instanceof byte[] ? "blob " + rows.getString(i) : value);
          }
        }
      }
      return all;
    } catch (SQLException rejected) {
      return null;
    } finally {
      db.rollback();
    }
  }
}
