package dev.troupe.aurora.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.differential.Work.Step;
import dev.troupe.aurora.hrana.HranaPort;
import dev.troupe.aurora.postgres.PostgresPort;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.Postgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends the same seeded work through real drivers, with their default options, to Aurora and to
 * PostgreSQL, and runs it on native SQLite. {@code -Ddifferential.seed=N} chooses other work.
 */
@Tag("slow")
@Isolated("changes the default time zone")
@Timeout(300)
@Tag("client")
@Tag("cluster")
@Tag("processes")
class DifferentialTest {
  private static final long SEED = Long.getLong("differential.seed", 1);
  private static final String HRANA = "@libsql/client";

  private static final Set<List<String>> LOADED = new HashSet<>();

  /**
   * The port names the cast. A driver refuses by itself what is not of the type that it was told.
   */
  private static final String REFUSAL =
      "(?s).*(CAST it|invalid input for query argument|cannot convert|unable to encode).*";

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
    Await.until(() -> cluster.on("n1", AuroraNode::get).isReady());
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
        .containsExactly(
            "text " + Work.ZONE, "text 12:00:00, text utc", "0A000", "", "text 12:00:00");
  }

  static Stream<String> drivers() {
    String all =
        "pgjdbc,psycopg2,psycopg,asyncpg,pg,postgres,postgres3,ruby-pg,sequel,pdo,dbd-pg,pgx,lib/pq";
    return Stream.of(System.getProperty("differential.drivers", all).split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("drivers")
  void generatedStatementsAreRightOrRefused(String driver) throws Exception {
    judge(
        driver,
        "generated",
        Cases.generated(
            SEED + driver.hashCode(), Integer.getInteger("differential.combinations", 16)),
        0.5);
  }

  @Tag("soak")
  @ParameterizedTest
  @MethodSource("drivers")
  void soAreAllCombinations(String driver) throws Exception {
    judge(driver, "all generated", Cases.generated(SEED, Integer.MAX_VALUE), 0.5);
  }

  @ParameterizedTest
  @MethodSource("drivers")
  @EnabledIfSystemProperty(named = "differential.cases", matches = ".+")
  void soAreTheCasesOfAFolder(String driver) throws Exception {
    judge(driver, "folder", Cases.read(Path.of(System.getProperty("differential.cases"))), 0.85);
  }

  static Stream<String> threeDrivers() {
    return drivers().filter(Set.of("pg", "psycopg", "pgjdbc")::contains);
  }

  /** {@code -Ddifferential.typed=N} sets the number of statements for each driver. */
  @ParameterizedTest
  @MethodSource("threeDrivers")
  @Timeout(3600)
  void typedExpressionsGivePostgresAnswerOrAreRefused(String driver) throws Exception {
    TypedStatements generator = new TypedStatements(SEED + driver.hashCode(), postgres.url());
    TypedScore score = new TypedScore();
    int count = Integer.getInteger("differential.typed", 80);
    int each = Math.min(count / 2, TypedStatements.ROUND);
    for (int round = 0; round * each < count; round++) {
      Cases cases = generator.round(each);
      load(generator, String.join(";", cases.schema()) + ";", round % 2 == 1);
      List<Step> work =
          Stream.concat(cases.schema().stream().map(Cases::plain), cases.steps().stream()).toList();
      score.add(cases, run(driver, sqlUrl, work), run(driver, postgres.url(), work));
      System.out.printf("| typed | %s | seed %s | %s%n", driver, SEED, score);
    }
    Files.write(Path.of("target", "refused-typed-" + driver + ".txt"), score.refused);
    Files.write(Path.of("target", "different-typed-" + driver + ".txt"), score.different);
    assertThat(score.different.stream().limit(3)).isEmpty();
    assertThat(score.equal).isGreaterThan(count * 6 / 10);
  }

  private static void load(TypedStatements generator, String session, boolean unchecked)
      throws SQLException {
    List<String> schema = generator.all("schema");
    execute(postgres.url(), session + String.join(";", schema));
    for (String sql : schema) {
      if (unchecked && sql.startsWith("CREATE TABLE")) {
        inPlainSqlite(sql);
      } else {
        execute(sqlUrl, session + sql);
      }
    }
    if (unchecked) {
      generator.all("respell").forEach(DifferentialTest::inPlainSqlite);
    }
  }

  private static void inPlainSqlite(String sql) {
    try (SqlSession plain = cluster.on("n1", AuroraNode::get).client().session()) {
      plain.execute(sql).toCompletableFuture().join();
    }
  }

  /** So run.py adapts such arguments of the cases, as an asyncpg program must for either server. */
  @Test
  void asyncpgItselfRefusesAValueOfAnotherTypeThanItWasTold() throws Exception {
    List<Step> work =
        List.of(
            step("SELECT '{}'::json ->> 'n' > $1", Work.Kind.INTEGER, "8"),
            step("SELECT '{}'::json ->> 'on' = $1", Work.Kind.BOOLEAN, "true"),
            step("SELECT $1", Work.Kind.BYTES, "00"),
            step("SELECT $1", Work.Kind.INSTANT, "2024-03-01T09:00:00Z"),
            step("SELECT $1::date", Work.Kind.TEXT, "2024-03-02"),
            step("SELECT $1::bytea", Work.Kind.TEXT, "ab"));
    for (String url : List.of(postgres.url(), sqlUrl)) {
      assertThat(run("asyncpg", url, work))
          .hasSameSizeAs(work)
          .allMatch(it -> it.failed() && it.message().contains("invalid input for query argument"));
    }
  }

  private static Step step(String sql, Work.Kind kind, String text) {
    return new Step("portable", sql, List.of(new Work.Argument(kind, text)));
  }

  /** Prints a row of the table, and leaves the refusals in {@code target}. */
  private static void judge(String driver, String name, Cases cases, double leastRight)
      throws Exception {
    if (LOADED.add(cases.schema())) {
      cases.schema().forEach(DifferentialTest::inPlainSqlite);
    }
    Cases.Score score = cases.score(run(driver, sqlUrl, cases.steps()));
    System.out.printf(
        "| %s | %s | %s right | %s refused | %s wrong |%n",
        name, driver, score.right(), score.refused().size(), score.wrong().size());
    Files.write(
        Path.of("target", ("refused " + name + " " + driver).replaceAll("\\W", "-") + ".txt"),
        score.refused());
    assertThat(score.wrong()).isEmpty();
    assertThat(score.refused()).allMatch(it -> it.matches(REFUSAL));
    assertThat((double) score.right()).isGreaterThanOrEqualTo(leastRight * cases.all().size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"pgx", "lib/pq"})
  void goScansTimestampsWithoutAnOption(String driver) throws Exception {
    List<Step> work =
        Stream.of(
                "CREATE TABLE IF NOT EXISTS noon (at TIMESTAMPTZ)",
                "INSERT INTO noon VALUES ('2024-03-01 12:00:00 +0100')",
                "SELECT at FROM noon LIMIT 1")
            .map(Cases::plain)
            .toList();
    assertThat(run(driver, sqlUrl, work).get(2).values())
        .containsExactly("time 2024-03-01T11:00:00Z");
  }

  /** The other drivers send the same bytes for both, or refuse the number. */
  @ParameterizedTest
  @ValueSource(strings = {"pgjdbc", "psycopg2", "postgres", "postgres3"})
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
    return new Drivers(folder).run(driver, url, work);
  }
}
