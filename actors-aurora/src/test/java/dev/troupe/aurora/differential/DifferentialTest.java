package dev.troupe.aurora.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.differential.Work.Step;
import dev.troupe.aurora.hrana.HranaPort;
import dev.troupe.aurora.port.Ports;
import dev.troupe.aurora.postgres.PostgresPort;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.testkit.process.Postgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends the same seeded work through real drivers, with their default options, to Aurora and to
 * PostgreSQL, and runs it on native SQLite. {@code -Ddifferential.seed=N} chooses other work.
 */
@Tag("slow")
@Isolated("changes the default time zone")
@Timeout(300)
class DifferentialTest {
  private static final long SEED = Long.getLong("differential.seed", 1);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path NODE_MODULES =
      Path.of("../target/test-drivers/node_modules").toAbsolutePath();
  private static final String HRANA = "@libsql/client";

  @TempDir static Path folder;

  private static Postgres postgres;
  private static TroupeCluster cluster;
  private static String sqlUrl;
  private static String hranaUrl;
  private static List<Step> steps;
  private static List<Answer> sqlite;

  private final List<String> differences = new ArrayList<>();
  private final Map<String, Integer> refusals = new TreeMap<>();

  @BeforeAll
  @Timeout(300)
  static void start() throws Exception {
    postgres = new Postgres();
    postgres.start(0);
    execute(
        postgres.url(),
        "CREATE FUNCTION datetime(at timestamptz) RETURNS text"
            + " RETURN to_char(at AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS')");
    cluster =
        TroupeCluster.ofVoters(1)
            .config("troupe.aurora.volume.writer-timeout = 30 s")
            .with(AuroraNode::get)
            .start();
    Ports.await(() -> cluster.on("n1", AuroraNode::get).isReady());
    sqlUrl =
        "postgresql://127.0.0.1:%s/db?user=u&password=p"
            .formatted(PostgresPort.bind(cluster.system("n1"), 0).port());
    hranaUrl = "http://127.0.0.1:" + HranaPort.bind(cluster.system("n1"), 0).port();
    steps = new Work(SEED).steps();
    sqlite = JdbcClient.run("jdbc:sqlite::memory:", steps);
  }

  @AfterAll
  static void stop() throws Exception {
    if (postgres != null) {
      postgres.remove();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"pgjdbc", "psycopg2", "psycopg", "asyncpg", "pg", "postgres", "postgres3", HRANA})
  void aDriverGetsTheOriginalsAnswersOrAnErrorWithTheRemedy(String driver) throws Exception {
    for (String url : List.of(sqlUrl, postgres.url())) {
      execute(url, "DROP TABLE IF EXISTS t, visits, events, loose, mixed, stamps");
    }
    List<Answer> ours = run(driver, driver.equals(HRANA) ? hranaUrl : sqlUrl, steps);
    compareWithSqlite(ours);
    int portable = driver.equals(HRANA) ? 0 : compareWithPostgres(driver, ours);

    System.out.printf(
        "%s, seed %s: %s statements with %s values against SQLite, %s against PostgreSQL; %s fail there too; %s differ silently; refused: %s%n",
        driver,
        SEED,
        steps.stream().filter(Step::suitsSqlite).count(),
        ours.stream().mapToInt(it -> it.values().size()).sum(),
        portable,
        sqlite.stream().filter(Answer::failed).count(),
        differences.size(),
        refusals);
    assertThat(differences.stream().limit(3)).isEmpty();
  }

  @Test
  void aLoginsZoneIsAnErrorWhereSqliteWouldUseIt() throws SQLException {
    String local = "SELECT time('12:00', 'localtime')";
    List<Step> work =
        Stream.of(
                "SHOW TimeZone", "SELECT time('12:00'), 'utc'", local, "SET TIME ZONE 'UTC'", local)
            .map(sql -> new Step("zones", sql, List.of()))
            .toList();

    assertThat(JdbcClient.run("jdbc:" + sqlUrl, work))
        .map(it -> it.failed() ? it.state() : String.join(", ", it.values()))
        .containsExactly("text UTC", "text 12:00:00, text utc", "0A000", "", "text 12:00:00");
  }

  /** pg is missing because it sends the same bytes for both, and asyncpg refuses the number. */
  @ParameterizedTest
  @ValueSource(strings = {"pgjdbc", "psycopg2", "psycopg", "postgres", "postgres3"})
  void aParameterWithoutATypeArrivesAsItWasSent(String driver) throws Exception {
    List<Work.Argument> sent =
        List.of(
            new Work.Argument(Work.Kind.INTEGER, "7"),
            new Work.Argument(Work.Kind.TEXT, "7"),
            new Work.Argument(Work.Kind.BOOLEAN, "true"));
    List<Step> work = List.of(new Step("sqlite", "SELECT json_array($1, $2, $3)", sent));

    assertThat(run(driver, sqlUrl, work).get(0).values()).containsExactly("text [7,\"7\",1]");
  }

  private void compareWithSqlite(List<Answer> ours) {
    for (int i = 0; i < steps.size(); i++) {
      Answer our = ours.get(i);
      if (our.failed() && isRefusal(steps.get(i), our.message())) {
        refusals.merge(steps.get(i).sql() + " (" + our.state() + ")", 1, Integer::sum);
      } else if (steps.get(i).suitsSqlite()) {
        expect(our.agreesWith(sqlite.get(i)), i, our, "SQLite has " + sqlite.get(i));
      }
    }
  }

  /** asyncpg itself refuses a time with a zone for a TIMESTAMP, as it does with PostgreSQL. */
  private static boolean isRefusal(Step step, String message) {
    return message.contains("offset-naive and offset-aware")
        || (step.lacksTypes()
            && message.matches("(?s).*(CAST it|SET stored_time_zone|expected str).*"));
  }

  /** Also compares the states of errors, and that a statement's types never change. */
  private int compareWithPostgres(String driver, List<Answer> ours) throws Exception {
    List<Step> portable = steps.stream().filter(Step::suitsPostgres).toList();
    Iterator<Answer> theirs = run(driver, postgres.url(), portable).iterator();
    Map<String, List<String>> firstTypes = new HashMap<>();
    for (int i = 0; i < steps.size(); i++) {
      if (steps.get(i).suitsPostgres()) {
        Answer our = ours.get(i);
        Answer their = theirs.next();
        expect(
            our.failed() ? our.state().equals(their.state()) : our.agreesWith(their),
            i,
            our,
            "PostgreSQL has " + their);
        expect(!hasTruthAsString(driver, our, their), i, our, "PostgreSQL has a bool");
        List<String> first = firstTypes.computeIfAbsent(steps.get(i).sql(), sql -> our.types());
        expect(our.failed() || our.types().equals(first), i, our, "its types were " + first);
      }
    }
    return portable.size();
  }

  /** JavaScript's drivers make a string of an int8 (20), but not of a bool (16). */
  private static boolean hasTruthAsString(String driver, Answer our, Answer their) {
    return driver.matches("pg|postgres3?")
        && !our.failed()
        && !their.failed()
        && IntStream.range(0, our.types().size())
            .anyMatch(i -> our.types().get(i).equals("20") && their.types().get(i).equals("16"));
  }

  private void expect(boolean holds, int step, Answer our, String other) {
    if (!holds) {
      differences.add("%s%n gives %s,%n but %s".formatted(steps.get(step), our, other));
    }
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection db = DriverManager.getConnection("jdbc:" + url)) {
      db.createStatement().execute(sql);
    }
  }

  private static List<Answer> run(String driver, String url, List<Step> work) throws Exception {
    if (driver.equals("pgjdbc")) {
      return JdbcClient.run("jdbc:" + url, work);
    }
    boolean python = driver.matches("psycopg2?|asyncpg");
    boolean installed =
        Files.exists(
            (python ? Path.of("/usr/lib/python3/dist-packages") : NODE_MODULES).resolve(driver));
    assumeTrue(
        installed || "true".equals(System.getenv("CI")),
        driver + " is missing: scripts/install-test-tools");
    Path file = Files.write(folder.resolve("steps.json"), JSON.writeValueAsBytes(work));
    String login = url.replaceFirst("//(.*)\\?.*user=(.*)&password=(.*)", "//$2:$3@$1");
    String output =
        outputOf(
            python ? "/usr/bin/python3" : "node",
            "" + Work.FOLDER.resolve(python ? "run.py" : "run.cjs"),
            driver,
            login,
            "" + file);
    return JSON.readerFor(Answer.class).<Answer>readValues(output).readAll();
  }

  private static String outputOf(String... command) throws Exception {
    Path out = folder.resolve("out");
    Path errors = folder.resolve("errors");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(errors.toFile());
    builder.environment().putAll(Map.of("NODE_PATH", "" + NODE_MODULES, "TZ", Work.ZONE));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(240, TimeUnit.SECONDS)).as("the driver ends").isTrue();
      assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
      return Files.readString(out);
    } finally {
      process.destroyForcibly();
    }
  }
}
