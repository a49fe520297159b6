package dev.troupe.aurora.session;

import static dev.troupe.aurora.session.Sql.fails;
import static dev.troupe.aurora.session.Sql.numbers;
import static dev.troupe.aurora.session.Sql.run;
import static dev.troupe.testing.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.aurora.Aurora;
import dev.troupe.aurora.Aurora.Progress;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.JDBC;

/** Native SQLite writes each file that is imported, and judges each export. */
class FilesTest {
  private static final String ROWS =
      "CREATE TABLE t(i INTEGER PRIMARY KEY, v); CREATE INDEX tv ON t(v);"
          + numbers(2000)
          + "INSERT INTO t SELECT i, printf('é%400d', i) FROM c";
  private static final String SUM = "SELECT count(*) || ' ' || sum(length(v)) FROM t";

  private static MemoryAurora aurora;
  private final Aurora client = aurora.node("n2").client();
  private final SqlSession session = client.session();
  @TempDir Path folder;

  @BeforeAll
  static void start() {
    aurora = MemoryAurora.start(2, "");
  }

  @AfterAll
  static void stop() {
    aurora.close();
  }

  /** A slow disk would otherwise hold up the volume's writes, which run on that dispatcher. */
  @Test
  void anExportTakesNoThreadOfTheBlockingDispatcher() {
    List<String> threads = new ArrayList<>();
    Progress noting = (done, total) -> threads.add(Thread.currentThread().getName());
    await(client.exportFile(folder.resolve("out.db"), noting));
    assertThat(threads).containsOnly("troupe-sql-files");
  }

  @ParameterizedTest
  @CsvSource({"512, UTF-8, delete", "4096, UTF-16le, wal", "65536, UTF-8, wal"})
  void anyFileGoesInAndComesOutIntact(int pageSize, String encoding, String journal)
      throws Exception {
    String pragmas = "PRAGMA page_size = %d; PRAGMA encoding = '%s'; PRAGMA journal_mode = %s;";
    Path file = create("in.db", pragmas.formatted(pageSize, encoding, journal) + ROWS);
    List<Long> progress = new ArrayList<>();
    long size = await(client.importFile(file, true, (done, total) -> progress.add(total - done)));
    assertThat(size).isEqualTo(Files.size(file));
    assertThat(progress).hasSizeGreaterThan(1).endsWith(0L);
    assertThat(aurora.volume.pagesInUse()).isLessThanOrEqualTo(size / 4096 + 2);
    assertThat(run(session, "INSERT INTO t(v) VALUES ('é');" + SUM)).isEqualTo("[[2001 802001]]");

    Path out = folder.resolve("out.db");
    Progress writesGoOn = (done, total) -> run(session, "DELETE FROM t");
    assertThat(await(client.exportFile(out, writesGoOn))).isEqualTo(Files.size(out));
    assertThat(ask(out, "PRAGMA integrity_check")).isEqualTo("ok");
    assertThat(ask(out, SUM)).isEqualTo("2001 802001");
  }

  @Test
  void theCommitsInAWalFileAreImportedAndTheRestOfItIsNot() throws Exception {
    Path file = folder.resolve("live.db");
    try (Connection live = open(file)) {
      execute(live, "PRAGMA journal_mode = wal; PRAGMA wal_autocheckpoint = 0;" + ROWS);
      execute(live, "PRAGMA cache_size = 2; BEGIN; UPDATE t SET v = 'not committed'");
      assertThat(Files.size(file)).isEqualTo(4096);
      await(client.importFile(file, true, Progress.NONE));
      assertThat(run(session, SUM)).isEqualTo("[[2000 802000]]");

      Progress itsProgramWrites =
          (done, total) -> execute(live, "INSERT INTO t(v) VALUES (zeroblob(100000))");
      fails(client.importFile(file, true, itsProgramWrites), Reason.BAD_FILE, "written meanwhile");
      fails(client.exportFile(file, Progress.NONE), Reason.BAD_FILE, "old live.db-wal");
    }
  }

  @Test
  void aFileThatIsNoWholeDatabaseIsRefusedBeforeAnythingChanges() throws Exception {
    Path file = create("good.db", ROWS);
    byte[] good = Files.readAllBytes(file);
    byte[] damaged = good.clone();
    Arrays.fill(damaged, 10 * 4096, 11 * 4096, (byte) 7);
    long redo = aurora.volume.redoBytes();
    refuses(new byte[0], "it is empty");
    refuses(ROWS.getBytes(UTF_8), "no SQLite database");
    refuses(Arrays.copyOf(good, good.length - 4096), "cut short");
    refuses(damaged, "SQLite's check says");
    Files.write(folder.resolve("bad.db-wal"), damaged);
    refuses(good, "-wal file is damaged");
    Files.write(folder.resolve("bad.db-journal"), new byte[] {-39, -43});
    refuses(good, "unfinished transaction");
    fails(client.importFile(folder, true, Progress.NONE), Reason.BAD_FILE, "no regular file");
    fails(client.exportFile(folder.resolve("a/b"), Progress.NONE), Reason.BAD_FILE, "no such");
    assertThat(aurora.volume.redoBytes()).isEqualTo(redo);
  }

  @Test
  void anImportIsWholeOrAbsent() throws Exception {
    Path large = create("large.db", ROWS);
    Path small = create("small.db", "CREATE TABLE t(v); INSERT INTO t VALUES ('old')");
    await(client.importFile(small, true, Progress.NONE));
    fails(client.importFile(large, false, Progress.NONE), Reason.REFUSED, "has tables");
    Progress givesUp =
        (done, total) -> {
          throw new IllegalStateException("given up");
        };
    assertThatThrownBy(() -> await(client.importFile(large, true, givesUp)))
        .hasRootCauseMessage("given up");
    assertThat(aurora.volume.pagesInUse()).isEqualTo(3);
    Progress overtaken = (done, total) -> await(client.importFile(small, true, Progress.NONE));
    fails(client.importFile(large, true, overtaken), Reason.CONFLICT, "another import");

    assertThat(run(session, "BEGIN;" + SUM)).isEqualTo("[[1 3]]");
    Progress takeovers = (done, total) -> aurora.volume.takeOver(done < total ? "n2" : "n1");
    await(client.importFile(large, true, takeovers));
    assertThat(run(session, SUM)).isEqualTo("[[1 3]]");
    assertThat(run(session, "COMMIT;" + SUM)).isEqualTo("[[2000 802000]]");
  }

  @Test
  void theExportOfANewDatabaseCanBeImported() throws Exception {
    try (MemoryAurora fresh = MemoryAurora.start("")) {
      Path file = folder.resolve("empty.db");
      await(fresh.client().exportFile(file, Progress.NONE));
      assertThat(ask(file, "PRAGMA integrity_check")).isEqualTo("ok");
      await(fresh.client().importFile(file, false, Progress.NONE));
      assertThat(run(fresh.client().session(), ROWS + ";" + SUM)).isEqualTo("[[2000 802000]]");
    }
  }

  private void refuses(byte[] content, String cause) throws IOException {
    Path file = Files.write(folder.resolve("bad.db"), content);
    fails(client.importFile(file, true, Progress.NONE), Reason.BAD_FILE, cause);
  }

  private Path create(String name, String script) throws SQLException {
    try (Connection connection = open(folder.resolve(name))) {
      execute(connection, script);
    }
    return folder.resolve(name);
  }

  private static Connection open(Path file) throws SQLException {
    return JDBC.createConnection("jdbc:sqlite:" + file, new Properties());
  }

  private static void execute(Connection connection, String script) {
    try (var statement = connection.createStatement()) {
      statement.executeUpdate(script);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  private static String ask(Path file, String query) throws SQLException {
    try (Connection connection = open(file);
        var statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      return rows.next() ? rows.getString(1) : "no row";
    }
  }
}
