package dev.troupe.app.node.services;

import static dev.troupe.app.ExitCode.FAILED;
import static dev.troupe.app.ExitCode.OK;
import static dev.troupe.app.node.Commands.get;
import static dev.troupe.app.node.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.Screen;
import dev.troupe.app.aurora.DatabaseFile;
import dev.troupe.app.aurora.SqlClient;
import dev.troupe.app.node.Commands;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.app.routes.RouteSecret;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.JDBC;

/** The role {@code aurora} on nodes, and {@code troupe sql}. */
@Timeout(300)
@Tag("aurora")
@Tag("cluster")
class AuroraServiceTest {
  /** Without lingering, an answer breaks off at once if its request asks to close. */
  private static final String PATIENT =
      """
      troupe.aurora.volume { groups = 2, kept-free = 16 MiB, writer-timeout = 10s, call-timeout = 60s }
      troupe.aurora.sql { unavailable-after = 60s, replica-reads-after = 60s, silent-after = 10s }
      troupe.aurora { sql.max-result-bytes = 2 MiB, volume.max-transaction-bytes = 2 MiB }
      pekko.http.server.linger-timeout = 1ms
      """;

  @TempDir Path folder;
  private Commands troupe;
  private NodesInThisJvm nodes;

  private void start(int workers, String settings) {
    NodesInThisJvm.configure(folder, PATIENT + settings);
    troupe = new Commands(folder);
    nodes = NodesInThisJvm.prepare(folder, 1, workers);
    nodes.remember();
    nodes.up();
  }

  @AfterEach
  void stop() throws Exception {
    nodes.stop();
  }

  @Test
  @Tag("slow")
  void oneNodeWithAPasswordServesTheCommandsAndNobodyElse() throws Exception {
    Path password = Files.writeString(folder.resolve("password"), "open-sesame\n");
    start(
        0,
        "troupe.node { roles = [store, gfs], with = [aurora] }\ntroupe.aurora.clients.password-file = \"%s\""
            .formatted(password));
    statements();
    largeResult();
    largeTransaction();
    assertThat(troupe.run(FAILED, "sql", "accept-loss", "--lost", "n1"))
        .contains("no loss to accept");
    files();
    backups();
    guard(nodes.places().get(0));
  }

  @Test
  @Tag("slow")
  void aNodeWithoutRoomSaysSoAndStillExports() throws Exception {
    start(
        0,
        "troupe.node { roles = [store, gfs], with = [aurora] }\ntroupe.disk.max-bytes { aurora-transfers = 1 KiB, gfs = 0 }");
    troupe.run(
        OK, "sql", "CREATE TABLE t AS SELECT randomblob(900000) AS b FROM (VALUES (1), (2))");
    Path file = folder.resolve("direct.db");
    troupe.run(OK, "sql", "export", "" + file);
    try (Connection sqlite = JDBC.createConnection("jdbc:sqlite:" + file, new Properties());
        Statement statement = sqlite.createStatement();
        var sum = statement.executeQuery("SELECT sum(length(hex(b))) FROM t")) {
      assertThat(sum.getLong(1)).isEqualTo(3_600_000);
    }
    assertThat(troupe.run(FAILED, "sql", "import", "--replace", "" + file))
        .contains("max-bytes.aurora-transfers");
    assertThat(troupe.run(3, "status"))
        .contains("short of room: gfs uses 0 B", "USED BY", "journal ");
    assertThat(fetch("/health").statusCode()).isEqualTo(200);
    assertThat(fetch("/health/gfs").statusCode()).isEqualTo(503);
    assertThat(fetch("/metrics").body())
        .contains("troupe_disk_short{system=\"gfs\"} 1", "troupe_disk_short{system=\"store\"} 0");
  }

  private HttpResponse<String> fetch(String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + nodes.places().get(0).http() + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
  }

  private void largeTransaction() {
    troupe.run(
        OK, "sql", "CREATE TABLE wide AS SELECT zeroblob(900000) FROM (VALUES (1), (2), (3))");
    assertThat(troupe.run(OK, "sql", "PRAGMA integrity_check; DROP TABLE wide; VACUUM"))
        .contains("\nok\n");
  }

  private void largeResult() {
    String rows =
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 50000) SELECT i FROM n";
    assertThat(troupe.run(OK, "sql", rows + "; SELECT 7 AS next"))
        .startsWith("i\n1\n2\n")
        .endsWith("\n50000\n(50000 rows)\n\nnext\n7\n(1 row)\n")
        .hasLineCount(50006);
  }

  private void statements() throws IOException {
    assertThat(troupe.run(OK, "sql", "CREATE TABLE t (a, b)")).isEqualTo("OK\n");
    String script =
        "INSERT INTO t VALUES (1, 'é' || char(27, 10)), (2.5, x'00ff'), (NULL, ';'); SELECT * FROM t";
    assertThat(troupe.run(OK, "sql", script))
        .isEqualTo(
            """
            a     b
            1     é\\u001b\\n
            2.5   x'00ff'
            NULL  ;
            (3 rows)

            3 rows changed
            """);
    Path file =
        Files.writeString(
            folder.resolve("q.sql"), "SELECT a, b FROM t WHERE a > 2", StandardCharsets.UTF_16);
    assertThat(troupe.json("sql", "-f", "" + file))
        .hasToString(
            "{'results':[{'columns':['a','b'],'rows':[[2.5,{'base64':'AP8='}]],'changes':0}]}"
                .replace('\'', '"'));
    assertThat(troupe.run(FAILED, "sql", "SELECT * FROM missing")).contains("no such table");
    assertThat(troupe.run(FAILED, "sql", "SELECT 7;\n\nSELEKT; DELETE FROM t"))
        .containsSubsequence("7\n(1 row)", "statement 2, at line 3: ", "syntax error");
    assertThat(troupe.run(FAILED, "sql", "BEGIN; DELETE FROM t")).contains("rolled back");
    Files.writeString(file, " ".repeat(4 << 20) + "DELETE FROM t");
    assertThat(troupe.run(FAILED, "sql", "-f", "" + file)).contains("more than 4 MiB");
    assertThat(count("t")).isEqualTo(3);
  }

  private void files() throws Exception {
    Path file = folder.resolve("shop.db");
    assertThat(troupe.run(OK, "sql", "export", "" + file)).contains("bytes exported");
    assertThat(troupe.run(FAILED, "sql", "export", "" + file)).contains("--replace");
    assertThat(troupe.run(FAILED, "sql", "import", "--replace", "" + folder.resolve("q.sql")))
        .contains("SQLite");
    assertThat(count("t")).isEqualTo(3);
    try (Connection sqlite = JDBC.createConnection("jdbc:sqlite:" + file, new Properties());
        Statement statement = sqlite.createStatement()) {
      statement.execute("PRAGMA journal_mode = WAL");
      statement.execute("CREATE TABLE large AS SELECT randomblob(500000) FROM t");
      assertThat(Path.of(file + "-wal")).isNotEmptyFile();
      assertThat(troupe.run(FAILED, "sql", "import", "" + file)).contains("tables");
      DatabaseFile early = DatabaseFile.check(file);
      statement.execute("CREATE INDEX later ON t (a)");
      Screen screen = new Screen(new PrintWriter(new StringWriter()), false, Duration.ZERO);
      SqlClient client =
          new SqlClient(new KnownCluster(folder, nodes.places(), Optional.empty()), screen);
      assertThatThrownBy(() -> early.sendTo(client, true))
          .hasMessageContaining("written meanwhile");
      assertThat(troupe.json("sql", "tables").findValuesAsText("name")).containsExactly("t");
      troupe.run(OK, "sql", "import", "--replace", "" + file);
      assertThat(troupe.run(FAILED, "sql", "export", "--replace", "" + file)).contains("-wal");
    }
    assertThat(troupe.json("sql", "tables").findValuesAsText("name")).containsExactly("large", "t");
    assertThat(count("large")).isEqualTo(3);
    Path transfers = nodes.places().get(0).data().resolve("aurora-transfers");
    Await.until(() -> transfers.toFile().list().length == 0);
  }

  private void backups() throws Exception {
    Path backup = folder.resolve("backup");
    Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    JsonNode saved = troupe.json("backup", "--all", "" + backup);
    assertThat(Instant.parse(saved.at("/aurora/taken").asText())).isBetween(before, Instant.now());
    Path zipped = backup.resolve("aurora.db.gz");
    Path plain = folder.resolve("plain.db");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(zipped))) {
      Files.copy(in, plain);
    }
    try (Connection sqlite = JDBC.createConnection("jdbc:sqlite:" + plain, new Properties());
        Statement statement = sqlite.createStatement();
        ResultSet row =
            statement.executeQuery("SELECT * FROM pragma_integrity_check, pragma_page_count")) {
      assertThat(row.getString(1)).isEqualTo("ok");
      assertThat(row.getLong(2)).isEqualTo(saved.at("/aurora/pages").asLong());
    }
    assertThat(troupe.run(FAILED, "restore", "--only", "aurora", "" + backup))
        .contains("aurora has tables");
    troupe.run(OK, "sql", "DROP TABLE t; DROP TABLE large");
    troupe.run(OK, "restore", "--only", "aurora", "" + backup);
    assertThat(count("large")).isEqualTo(3);
    byte[] bytes = Files.readAllBytes(zipped);
    bytes[bytes.length / 2]++;
    Files.write(zipped, bytes);
    assertThat(troupe.run(FAILED, "restore", "--check", "" + backup)).contains("is damaged");
  }

  private void guard(Place node) throws Exception {
    Path file = node.data().resolve("aurora.secret");
    String secret = Files.readString(file);
    assertThat(send(node, "POST", "/sql/status", RouteSecret.HEADER, secret).statusCode())
        .isEqualTo(200);
    assertThat(send(node, "GET", "/sql/export", RouteSecret.HEADER, secret).statusCode())
        .isEqualTo(405);
    assertThat(
            send(node, "POST", "/sql", RouteSecret.HEADER, secret, "Origin", "null").statusCode())
        .isEqualTo(403);
    assertThat(send(node, "POST", "/sql/export").statusCode()).isEqualTo(403);
    Files.writeString(file, "0".repeat(64));
    assertThat(troupe.run(FAILED, "sql", "import", "--replace", "" + folder.resolve("plain.db")))
        .contains("needs the file aurora.secret");
  }

  @Test
  @Tag("slow")
  void workersHoldTheVolumeUnderAVoterWithoutTheRoleAndTheWritersNodeIsRemoved() throws Exception {
    start(
        2,
        "troupe.node { roles = [store, gfs], with = [aurora], members.n1.roles = [store, gfs] }");
    troupe.run(OK, "sql", "CREATE TABLE t AS VALUES (1), (2)");
    String writer = troupe.json("sql", "status").path("writer").asText();
    int leaving = writer.equals("w1") ? 1 : 2;
    Place stays = nodes.places().get(3 - leaving);
    Await.until(
        () ->
            get(stays, "/page/aurora/volume").at("/replicas/0/state").asText().equals("following"));
    Await.until(
        () -> get(stays, "/page/aurora/volume").path("writerState").asText().equals("open"));
    assertThat(troupe.run(OK, "sql", "status"))
        .contains("writer " + writer + ": open", "replica " + stays.name());
    Await.until(() -> get(stays, "/status").at("/services/aurora/writer").asText().equals(writer));
    troupe.run(OK, "members", "remove", writer);
    nodes.stop(leaving);
    troupe.run(OK, "sql", "INSERT INTO t VALUES (3)");
    assertThat(count("t")).isEqualTo(3);
    assertThat(troupe.json("sql", "status").path("groups").findValuesAsText("node"))
        .hasSize(12)
        .containsOnly(stays.name());
    assertThat(troupe.run(FAILED, "members", "remove", stays.name())).contains("is the only node");
  }

  private long count(String table) throws IOException {
    return troupe.json("sql", "SELECT count(*) FROM " + table).at("/results/0/rows/0/0").asLong();
  }
}
