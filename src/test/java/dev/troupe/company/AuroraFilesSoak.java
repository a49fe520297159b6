package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.company.Cli.Outcome;
import dev.troupe.company.faults.SmallDisks;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Large files, interrupted commands and full disks, on real processes. */
@Tag("soak")
@Tag("aurora")
@Tag("processes")
@Tag("root")
class AuroraFilesSoak {
  private static final String SMALL_DISK =
      """
      troupe.journal {
        segment-bytes = 8 MiB, write-buffer-bytes = 4 MiB, min-free-bytes = 24 MiB, reserve-bytes = 8 MiB
      }
      troupe.disk.kept-free = 64 MiB
      troupe.aurora.volume { write-buffer-bytes = 4 MiB, merge-every = 2 s }
      """;

  private static final String ENDLESS =
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n";

  @TempDir Path folder;

  /** With the heap and the compiler that users get. */
  @Test
  void aLargeImportAndALargeTransactionLeaveTheWriterInPlace() throws IOException {
    Path file = database(Integer.getInteger("soak.sql.mebibytes", 300));
    Path export = folder.resolve("export.db");
    try (TestCluster cluster = cluster("")) {
      cluster.run("up", "--detach", "--with", "aurora").expect(0);
      long epoch = awaitSettled(cluster).path("epoch").asLong();

      timed(cluster, "sql", "import", "" + file);
      timed(cluster, "sql", "export", "" + export);
      timed(cluster, "sql", "CREATE TABLE more (bytes); " + insert("more", 60));

      assertThat(Files.mismatch(file, export)).isEqualTo(-1);
      assertThat(cluster.run("sql", "--replica", "SELECT max(rowid) FROM more").expect(0).out())
          .contains("\n" + 60 * 256 + "\n");
      assertThat(awaitSettled(cluster).path("epoch").asLong()).isEqualTo(epoch);
    }
  }

  @Test
  void anExistingClusterGetsTheRoleCtrlCChangesNothingAndABackupComesBack() throws IOException {
    Path file = database(60);
    String backup = folder.resolve("backup").toString();
    try (TestCluster cluster = cluster("")) {
      cluster.up().expect(0);
      cluster.write(1, "SET", "key", "value");
      cluster.up("--with", "aurora").expect(0);
      assertThat(cluster.get(2, "key")).isEqualTo("value");
      cluster.run("sql", "CREATE TABLE blobs (bytes); " + insert("blobs", 1)).expect(0);

      Cli.Running statement =
          cluster.start("sql", "BEGIN; DELETE FROM blobs; SELECT 'deleted'; " + ENDLESS);
      Await.until(() -> statement.outSoFar().contains("deleted"));
      interrupt(statement);
      timed(cluster, "sql", insert("blobs", 1));
      assertThat(value(cluster, "SELECT count(*) FROM blobs")).isEqualTo(512);

      long before = volume(cluster).path("vdl").asLong();
      Cli.Running load = cluster.start("sql", "import", "--replace", "" + file);
      Await.until(() -> volume(cluster).path("vdl").asLong() > before + 1_000);
      interrupt(load);
      awaitEmpty(cluster);
      assertThat(value(cluster, "SELECT count(*) FROM blobs")).isEqualTo(512);

      timed(cluster, "backup", "--only", "aurora", backup);
      assertThat(cluster.run("restore", backup).status()).as("over tables").isNotZero();
      cluster.run("sql", "DROP TABLE blobs").expect(0);
      timed(cluster, "restore", backup);
      assertThat(value(cluster, "SELECT sum(length(bytes)) FROM blobs")).isEqualTo(512 * 4_000);
    }
  }

  @Test
  void writesOutlastOneFullDiskReadsTwoAndAllReturnsWithTheRoom() throws Exception {
    try (SmallDisks disks = SmallDisks.mount(folder, 256);
        TestCluster cluster = cluster(SMALL_DISK)) {
      for (int node = 0; node < 3; node++) {
        Files.createSymbolicLink(cluster.data().resolve("n" + (node + 1)), disks.of(node));
      }
      cluster.up("--with", "aurora").expect(0);
      cluster.run("sql", "CREATE TABLE blobs (bytes); " + insert("blobs", 4)).expect(0);

      disks.fill(0, "filler", 0);
      Await.until(() -> volume(cluster).findValuesAsText("state").contains("full"));
      cluster.run("sql", insert("blobs", 4)).expect(0);
      disks.fill(1, "filler", 0);
      Outcome refused = cluster.run("sql", "UPDATE blobs SET bytes = NULL WHERE rowid = 1");
      System.out.println("with two full disks: " + refused.err());
      refused.expect(3);
      assertThat(value(cluster, "SELECT count(*) FROM blobs")).isEqualTo(8 * 256);

      disks.delete(0, "filler");
      disks.delete(1, "filler");
      awaitSettled(cluster);
      cluster.run("sql", insert("blobs", 4)).expect(0);
      Path export = folder.resolve("export.db");
      cluster.run("sql", "export", "" + export).expect(0);
      assertThat(sqlite(export, "PRAGMA integrity_check; SELECT count(*) FROM blobs"))
          .isEqualTo("ok\n" + 12 * 256 + "\n");
    }
  }

  private TestCluster cluster(String settings) throws IOException {
    Path data = Files.createDirectory(folder.resolve("data"));
    Files.writeString(data.resolve("troupe.conf"), "troupe.node.roles = [store, gfs]\n" + settings);
    return new TestCluster(data, 3);
  }

  private Path database(int mebibytes) {
    Path file = folder.resolve("import.db");
    sqlite(file, "CREATE TABLE blobs (bytes); " + insert("blobs", mebibytes));
    return file;
  }

  /** Each row fills a page with bytes that no compression shrinks. */
  private static String insert(String table, int mebibytes) {
    return "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %s) INSERT INTO %s SELECT randomblob(4000) FROM n"
        .formatted(mebibytes * 256, table);
  }

  private static String sqlite(Path file, String sql) {
    return Cli.start(new ProcessBuilder("sqlite3", "" + file, sql)).await().expect(0).out();
  }

  private static long value(TestCluster cluster, String sql) {
    Outcome outcome = cluster.run("sql", "--json", sql).expect(0);
    return TestCluster.json(outcome).at("/results/0/rows/0/0").asLong();
  }

  private static void timed(TestCluster cluster, String... words) {
    long begin = System.nanoTime();
    String out = cluster.run(words).expect(0).out().strip();
    System.out.printf("%s, in %s ms%n", out, (System.nanoTime() - begin) / 1_000_000);
  }

  private static void interrupt(Cli.Running command) {
    TestCluster.signal("INT", command.process().pid());
    command.await().expect(130);
  }

  /** Until no node has a file of an import. */
  private static void awaitEmpty(TestCluster cluster) {
    for (String node : new String[] {"n1", "n2", "n3"}) {
      Path transfers = cluster.data().resolve(node).resolve("aurora-transfers");
      Await.until(() -> !Files.exists(transfers) || transfers.toFile().list().length == 0);
    }
  }

  private static JsonNode volume(TestCluster cluster) {
    return TestCluster.json(cluster.execute("sql", "status", "--json"));
  }

  private static JsonNode awaitSettled(TestCluster cluster) {
    Await.until(() -> volume(cluster).path("settled").asBoolean());
    return volume(cluster);
  }
}
