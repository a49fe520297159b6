package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes and reads a whole table on real nodes with default settings. {@code
 * -Dsoak.sql.rows=10000000} makes it 1.3 GB, and {@code -Dsoak.sql.nodes=3} sends the statements
 * through a replica.
 */
@Tag("soak")
@Tag("aurora")
@Tag("processes")
class AuroraLargeTableSoak {
  private static final long ROWS = Long.getLong("soak.sql.rows", 1_000_000);
  private static final int NODES = Integer.getInteger("soak.sql.nodes", 1);
  private static final String TABLE =
      """
      PRAGMA journal_mode = off;
      CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER, name TEXT, old TEXT, body TEXT);
      INSERT INTO t SELECT value, value, hex(randomblob(6)), 'outdated', printf('%%092d', value)
        FROM generate_series(1, %s)
      """;

  @TempDir Path folder;
  private TestCluster cluster;
  private int port;

  private interface Work {
    void run() throws Exception;
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void eachStatementOverTheWholeTableWorks() throws Exception {
    Path file = folder.resolve("import.db");
    run(line -> {}, "sqlite3", "" + file, TABLE.formatted(ROWS));
    Path data = Files.createDirectory(folder.resolve("data"));
    try (TestCluster started = new TestCluster(data, NODES)) {
      cluster = started;
      cluster.execute("up", "--detach", "--nodes", "" + NODES, "--with", "aurora").expect(0);
      timed(
          "import of " + Files.size(file) / 1_000_000 + " MB",
          () -> cluster.execute("sql", "import", "" + file).expect(0));
      Files.delete(file);
      String writer =
          TestCluster.json(cluster.execute("sql", "status", "--json")).path("writer").asText();
      port = cluster.node(writer.equals("n1") ? NODES : 1).at("/ports/sql").asInt();
      for (String sql :
          List.of(
              "CREATE INDEX by_name ON t (name)",
              "UPDATE t SET n = n + 1",
              "ALTER TABLE t DROP COLUMN old",
              "VACUUM")) {
        timed(sql, () -> psql(sql, line -> {}));
      }
      timed("SELECT * FROM t", this::readAll);
      String count = "SELECT count(*) FROM t INDEXED BY by_name WHERE name > ''";
      psql(count, line -> assertThat(line).isEqualTo("" + ROWS));
    }
  }

  /** Under the lower limit, these 6 MB spill to the disk and commit in about 200 steps. */
  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void aKillDuringALargeCommitLeavesAllOrNothing() throws Exception {
    Files.writeString(
        folder.resolve("troupe.conf"),
        "troupe.aurora.volume.max-transaction-bytes = 32 KiB\ntroupe.node.roles = [store, gfs, aurora]");
    try (TestCluster started = new TestCluster(folder, 1)) {
      cluster = started;
      cluster.up().expect(0);
      port = cluster.node(1).at("/ports/sql").asInt();
      psql(
          "CREATE TABLE t AS WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c LIMIT 1500)"
              + " SELECT 2 AS n, randomblob(4000) AS body FROM c",
          line -> {});
      long whole = durableLsn();
      Cli.Running update = cluster.start("sql", "UPDATE t SET n = 3");
      Await.until("the update is under way", Cli.LIMIT, () -> durableLsn() > whole * 1.1);
      cluster.kill(1);
      var unused = update.await();
      cluster.up().expect(0);

      List<String> found = new ArrayList<>();
      psql("SELECT n, count(*) FROM t GROUP BY n; PRAGMA integrity_check", found::add);
      System.out.printf(
          "LSN %s before the commit, and %s after the kill: %s%n", whole, durableLsn(), found);
      assertThat(found).isIn(List.of("2|1500", "ok"), List.of("3|1500", "ok"));
      psql("UPDATE t SET n = 4", line -> {});
      psql("SELECT sum(n) FROM t", line -> assertThat(line).isEqualTo("6000"));
    }
  }

  private long durableLsn() {
    return TestCluster.json(cluster.execute("sql", "status", "--json")).findValue("vdl").asLong();
  }

  private void readAll() throws Exception {
    AtomicLong count = new AtomicLong();
    psql(
        "SELECT * FROM t",
        line -> {
          long id = count.incrementAndGet();
          String start = id + "|" + (id + 1) + "|";
          if (!line.startsWith(start)
              || !line.endsWith("0" + id)
              || line.length() != start.length() + 105) {
            throw new AssertionError("row " + id + " is " + line);
          }
        });
    assertThat(count).hasValue(ROWS);
  }

  private void psql(String sql, Consumer<String> lines) throws Exception {
    run(lines, "psql", "-XAt", "-h", "127.0.0.1", "-p", "" + port, "-c", sql);
  }

  private static void run(Consumer<String> lines, String... words) throws Exception {
    Process process = new ProcessBuilder(words).start();
    try (BufferedReader out = process.inputReader();
        BufferedReader err = process.errorReader()) {
      out.lines().forEach(lines);
      assertThat(process.waitFor()).as("%s", err.lines().toList()).isZero();
    } finally {
      process.destroy();
    }
  }

  private void timed(String what, Work work) throws Exception {
    long began = System.nanoTime();
    work.run();
    System.out.printf("%s: %s s%n", what, (System.nanoTime() - began) / 1_000_000_000);
    for (ProcessHandle node : cluster.processes()) {
      String status = Files.readString(Path.of("/proc/" + node.pid() + "/status"));
      long peak = Long.parseLong(status.replaceAll("(?s).*VmHWM:\\s*(\\d+).*", "$1"));
      System.out.printf(
          "  node so far: peak of %s MiB resident, %s processor seconds%n",
          peak >> 10, node.info().totalCpuDuration().orElseThrow().toSeconds());
    }
  }
}
