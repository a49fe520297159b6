package dev.troupe.aurora.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.session.MemoryAurora;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The signatures of statements, as the real engine compiles them. */
@Tag("slow")
@Timeout(120)
class InferenceTest {
  private static MemoryAurora aurora;
  private static SqlSession session;

  @BeforeAll
  static void start() {
    aurora = MemoryAurora.start("");
    session = aurora.client().session();
    run(
        """
        CREATE TABLE t (id INTEGER PRIMARY KEY, twice AS (id * 2), s TEXT, r REAL, b BINARY(16),
          ok BOOLEAN CHECK (ok IN (0, 1)), d DATE CHECK (d > '1900'), v);
        CREATE INDEX by_day ON t (d, ok); CREATE INDEX by_b ON t (b);
        CREATE INDEX by_year ON t (substr(s, 1, 4), r * 2);
        CREATE TABLE w (b BLOB, at TIMESTAMP, k TEXT, PRIMARY KEY (k, at)) WITHOUT ROWID;
        CREATE VIEW totals AS SELECT s, sum(r) AS total, count(*) AS n FROM t GROUP BY s;
        CREATE TRIGGER log AFTER INSERT ON t BEGIN DELETE FROM w WHERE k = new.s; END;
        CREATE VIRTUAL TABLE docs USING fts5(body);
        INSERT INTO t VALUES (1, 'a', 1.5, x'ff', 1, '2024-01-02', 7), (2, '7', 2, x'00', 0, NULL, 'x');
        """);
  }

  @AfterAll
  static void stop() {
    aurora.close();
  }

  private static List<List<Object>> run(String script) {
    return session.executeScript(script).toCompletableFuture().join().get(0).rows();
  }

  private static Signature signature(String sql) {
    return Signature.of(session, sql).toCompletableFuture().join();
  }

  private static String types(String sql) {
    Signature signature = signature(sql);
    return Stream.of(
            signature.parameters().stream().map(Signature.Parameter::type),
            Stream.of(">"),
            signature.results().stream())
        .flatMap(part -> part.map(Object::toString))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          INSERT INTO t VALUES (?, ?, ?, ?, ?, ?, ?) | INTEGER TEXT REAL BLOB BOOLEAN DATE ANY >
          INSERT INTO t (b, r) VALUES (?, ?), (?, ?) RETURNING -r | BLOB REAL BLOB REAL > REAL
          INSERT INTO w SELECT ?, ?, s FROM t WHERE ? | BLOB TIMESTAMP BOOLEAN >
          INSERT INTO w VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET b = ? | BLOB TIMESTAMP TEXT BLOB >
          UPDATE t SET ok = coalesce(?, ok), r = r + ? WHERE id IN (?, ?) | BOOLEAN REAL INTEGER INTEGER >
          UPDATE w SET b = ? FROM t WHERE k = s AND twice = ? | BLOB INTEGER >
          DELETE FROM t WHERE substr(d, 1, 4) <> ? AND r * 3 > ? | TEXT REAL >
          SELECT r * 2 FROM t WHERE substr(s, 1, 4) = ? AND r * 2 > ? | TEXT REAL > REAL
          SELECT id FROM t WHERE d = ? OR b = ? LIMIT ? OFFSET ? | DATE BLOB INTEGER INTEGER > INTEGER
          SELECT id FROM t WHERE ?1 IS NULL OR lower(s) IN (?1, ?2, ?3) | TEXT TEXT TEXT > INTEGER
          SELECT id FROM t WHERE s = ?1 OR r = ?1 OR v ->> 'a' > ?2 | NONE ANY > INTEGER
          SELECT EXISTS (SELECT 1 FROM w), r > 1, id IN (1, 2, 3), NOT ok, v + 1 FROM t | > BIT BIT BIT BIT NUMBER
          SELECT total, n FROM totals WHERE n > ? ORDER BY total | INTEGER > REAL INTEGER
          SELECT max(b), min(d), avg(id), (SELECT max(at) FROM w) FROM t GROUP BY r | > BLOB DATE REAL TIMESTAMP
          SELECT lag(b) OVER x, sum(r) OVER x, row_number() OVER x FROM t WINDOW x AS (ORDER BY s) | > BLOB REAL INTEGER
          SELECT id, s FROM t UNION SELECT r, ? FROM t ORDER BY 1 | TEXT > REAL TEXT
          SELECT w.b, t.r FROM t FULL JOIN w ON k = s WHERE (at, k) > (?, ?) | TIMESTAMP TEXT > BLOB REAL
          WITH RECURSIVE c(i) AS (SELECT 1 UNION SELECT i + 1 FROM c WHERE i < ? ORDER BY 1) SELECT i FROM c | INTEGER > INTEGER
          SELECT ?, CAST(? AS BLOB), max(r, ?), date(?), ? + 1 FROM t | NONE BLOB REAL TEXT INTEGER > NONE BLOB REAL TEXT NUMBER
          SELECT body, bm25(docs) FROM docs WHERE docs MATCH ? | NONE > ANY REAL
          SELECT max(rootpage) FROM sqlite_schema WHERE name = ? | TEXT > INTEGER
          """)
  void typesComeFromStatementAndSchema(String sql, String expected) {
    assertThat(types(sql)).isEqualTo(expected);
  }

  @Test
  void aChangeOfTheSchemaCountsEvenIfItsVersionRepeats() {
    for (String type : List.of("BLOB", "REAL")) {
      run("BEGIN; CREATE TABLE fleeting (a " + type + ")");
      assertThat(types("INSERT INTO fleeting VALUES (?)")).isEqualTo(type + " >");
      run("ROLLBACK");
    }
  }

  @Test
  void anInsertMayHaveThirtyThousandParameters() {
    String rows = String.join(",", Collections.nCopies(10_000, "(?,?,?)"));

    assertThat(types("INSERT INTO w VALUES " + rows))
        .isEqualTo("BLOB TIMESTAMP TEXT ".repeat(10_000) + ">");
  }

  @Test
  void randomExpressionsGiveValuesOfTheirInferredType() {
    List<String> frames =
        List.of(
            "SELECT @ FROM t",
            "SELECT max(@) FROM t GROUP BY s ORDER BY 1",
            "SELECT * FROM (SELECT DISTINCT @ FROM t ORDER BY r LIMIT 5)",
            "SELECT first_value(@) OVER (ORDER BY r) FROM t");
    int seeds = Integer.getInteger("inference.seeds", 80);
    int open = 0;
    for (int seed = 0; seed < seeds; seed++) {
      String sql = filled(frames.get(seed % frames.size()), new Random(seed), 3);
      SqlType type = signature(sql).result(0);
      open += type == SqlType.ANY ? 1 : 0;

      assertThat(run(sql)).as("%s is %s", sql, type).allMatch(row -> holds(type, row.get(0)));
    }
    assertThat(open).isLessThan(seeds / 3);
  }

  private static String filled(String pattern, Random random, int depth) {
    String[] choices =
        (depth == 0
                ? "id;s;r;b;ok;v;NULL;1;5;0.5;'x'"
                : "@;@ + @;@ / @;@ % @;@ || @;@ < @;@ IS @;@ AND @;NOT @;-@;@ IN (@, @);coalesce(@, @);iif(@, @, @);"
                    + "abs(@);length(@);nullif(@, @);min(@, @);CAST(@ AS REAL);SELECT @ FROM t;@ BETWEEN @ AND @")
            .split(";", -1);
    return Pattern.compile("@")
        .matcher(pattern)
        .replaceAll(
            it -> "(" + filled(choices[random.nextInt(choices.length)], random, depth - 1) + ")");
  }

  private static boolean holds(SqlType type, Object value) {
    return value == null
        || switch (type) {
          case NONE -> false;
          case BIT, BOOLEAN -> value.equals(0L) || value.equals(1L);
          case INTEGER -> value instanceof Long;
          case REAL, NUMBER -> value instanceof Number;
          case BLOB -> value instanceof byte[];
          case ANY -> true;
          default -> value instanceof String;
        };
  }
}
