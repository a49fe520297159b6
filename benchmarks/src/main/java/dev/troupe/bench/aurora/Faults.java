package dev.troupe.bench.aurora;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.bench.aurora.Cluster.Node;
import dev.troupe.bench.aurora.Pgbench.Server;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Kills nodes, and takes the time until the database writes again, and has six copies again. */
record Faults(Plan plan, Pgbench pgbench, Figures figures) {
  /** For the repair: a node that is away is given up at once. */
  static final String IMPATIENT = "troupe.aurora.volume.replace-after = 2 s\n";

  /** Errors of a takeover: rolled back, outcome unknown, no writer. */
  private static final List<String> PASSING = List.of("40001", "08007", "57P03");

  private static final int LOAD_SECONDS = 6;
  private static final int COMMITS_BEFORE_KILL = 100;

  /** Three kills of the writer under pgbench, each with more data. */
  void takeovers(Cluster cluster) throws IOException, InterruptedException, SQLException {
    List<String> options = new ArrayList<>(Loads.PREPARED);
    options.add("--max-tries=100");
    for (int size : List.of(0, plan.mebibytes() / 4, plan.mebibytes())) {
      if (size > 0) {
        cluster.revive();
      }
      plan.progress().accept("preparing to kill the writer");
      long mebibytes = Cluster.grow(cluster.writerFirst().get(0).server(), size);
      List<Node> nodes = cluster.writerFirst();
      Server survivor = nodes.get(1).server();
      long noted = survivor.numbers("SELECT count(*) FROM pgbench_history").get(0);
      double commits = nodes.get(0).counters().get("commits");
      try (Connection probe = survivor.connect();
          Pgbench.Running load = pgbench.start(survivor, options, LOAD_SECONDS)) {
        while (load.process().isAlive()
            && nodes.get(0).counters().get("commits") < commits + COMMITS_BEFORE_KILL) {
          Thread.sleep(100);
        }
        long begin = kill(nodes.get(0));
        awaitWrite(probe, begin);
        figures.add("takeover, s, at " + mebibytes + " MiB", (System.nanoTime() - begin) / 1e9);
        long committed = load.await(true).size();
        // A client gives up at the first commit whose outcome it does not learn.
        Pgbench.checkSums(survivor, noted + committed, noted + committed + plan.clients());
        plan.progress().accept("  " + committed + " transactions are there, and the sums agree");
      }
    }
  }

  /** Returns the time of the signal, once the process is gone. */
  private static long kill(Node node) throws InterruptedException {
    long begin = System.nanoTime();
    node.process().destroyForcibly();
    while (node.answers()) {
      Thread.sleep(1);
    }
    return begin;
  }

  private static void awaitWrite(Connection probe, long begin) throws SQLException {
    while (true) {
      try (Statement write = probe.createStatement()) {
        write.execute("INSERT INTO ballast VALUES (NULL)");
        return;
      } catch (SQLException e) {
        boolean late = System.nanoTime() - begin > TimeUnit.MINUTES.toNanos(2);
        if (late || !PASSING.contains(e.getSQLState())) {
          throw e;
        }
      }
    }
  }

  /** Of four nodes one dies, and the other three rebuild its segments. */
  void repair(Cluster cluster) throws IOException, InterruptedException, SQLException {
    long mebibytes = Cluster.grow(cluster.writerFirst().get(0).server(), plan.mebibytes() / 4);
    List<Node> nodes = cluster.writerFirst();
    Node writer = nodes.get(0);
    Node victim = nodes.get(nodes.size() - 1);
    List<String> old = segments(writer.await(it -> it.path("settled").asBoolean()), "id");
    double pages = repairedPages(nodes.subList(0, nodes.size() - 1));

    long killed = kill(victim);
    writer.await(it -> !old.containsAll(segments(it, "id")));
    long begun = System.nanoTime();
    writer.await(
        it -> it.path("settled").asBoolean() && !segments(it, "node").contains(victim.name()));
    long end = System.nanoTime();

    pages = repairedPages(nodes.subList(0, nodes.size() - 1)) - pages;
    figures.add("repair at " + mebibytes + " MiB: MiB copied", pages * 4096 / (1 << 20));
    figures.add("repair: s from the kill", (end - killed) / 1e9);
    figures.add("repair: s from the first new segment", (end - begun) / 1e9);
  }

  private static List<String> segments(JsonNode volume, String field) {
    return volume.path("groups").findValuesAsText(field);
  }

  private static double repairedPages(List<Node> nodes) throws IOException, InterruptedException {
    double pages = 0;
    for (Node node : nodes) {
      pages += node.counters().get("repaired_pages");
    }
    return pages;
  }
}
