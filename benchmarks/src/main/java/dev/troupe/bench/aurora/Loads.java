package dev.troupe.bench.aurora;

import dev.troupe.bench.aurora.Cluster.Node;
import dev.troupe.bench.aurora.Pgbench.Server;
import dev.troupe.bench.drive.FreePorts;
import dev.troupe.bench.launch.PostgresServers;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Stints;
import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Both systems under pgbench: their rates, bytes and lags, and ours with a slow node. */
final class Loads {
  static final String OURS = "aurora";
  static final String POSTGRES = "postgresql";
  static final List<String> PREPARED = List.of("-M", "prepared");

  private static final Work WRITES = new Work("tpc-b, prepared", "transaction");
  private static final Work SIMPLE = new Work("tpc-b, simple", "transaction");
  private static final Work READS = new Work("select, prepared", "transaction");
  private static final Map<Work, List<String>> OPTIONS =
      Map.of(WRITES, PREPARED, SIMPLE, List.of(), READS, List.of("-S", "-M", "prepared"));

  static final List<Work> WORKS = List.of(WRITES, SIMPLE, READS);

  private static final long LAG_EVERY_MILLIS = 10;
  private static final String WRITE_MARK = "UPDATE pgbench_branches SET filler = ? WHERE bid = 1";
  private static final String READ_MARK = "SELECT trim(filler) FROM pgbench_branches WHERE bid = 1";

  /** A system: where it writes, where it reads beside, and how many transactions it has noted. */
  private static final class Side {
    final String name;
    final Server primary;
    final Server replica;
    final StopWatch watch;
    long committed;

    Side(String name, Server primary, Server replica, List<ProcessHandle> processes) {
      this.name = name;
      this.primary = primary;
      this.replica = replica;
      this.watch = new StopWatch(processes);
    }
  }

  private final Plan plan;
  private final Pgbench pgbench;
  private final Figures figures;
  private final List<Node> nodes;
  private final Side ours;
  private final Side peer;

  Loads(Plan plan, Pgbench pgbench, Cluster cluster, PostgresServers postgres, Figures figures)
      throws IOException, InterruptedException, SQLException {
    this.plan = plan;
    this.pgbench = pgbench;
    this.figures = figures;
    nodes = cluster.writerFirst();
    ours =
        new Side(OURS, nodes.get(0).server(), nodes.get(1).server("replica"), cluster.processes());
    peer = start(postgres);
  }

  /** The standbys copy the tables, which is quicker than to replay their log. */
  private Side start(PostgresServers postgres)
      throws IOException, InterruptedException, SQLException {
    List<Integer> ports = FreePorts.find(3);
    List<Server> servers =
        ports.stream()
            .map(it -> new Server(postgres.connectionString(it), postgres.url(it)))
            .toList();
    String options = "-N " + (plan.clients() + 20);
    postgres.prepare();
    postgres.create("primary");
    postgres.start("primary", ports.get(0), options);
    Server primary = servers.get(0);
    pgbench.initialize(primary, plan.scale());
    for (int i = 1; i <= 2; i++) {
      postgres.createStandby("s" + i, ports.get(0));
      postgres.start("s" + i, ports.get(i), options);
    }
    primary.execute("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (s1, s2)'");
    primary.execute("SELECT pg_reload_conf()");
    String quorum = "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'";
    for (int tries = 0; primary.numbers(quorum).get(0) < 2; tries++) {
      if (tries == 600) {
        throw new IOException("PostgreSQL's standbys do not follow");
      }
      Thread.sleep(100);
    }
    return new Side(POSTGRES, primary, servers.get(1), postgres.processes());
  }

  Stints run() throws IOException, InterruptedException, SQLException {
    plan.progress().accept("warming up");
    long begin = System.nanoTime();
    ours.replica.numbers("SELECT count(*) FROM pgbench_branches");
    figures.add("a replica's first query, ms", (System.nanoTime() - begin) / 1e6);
    for (Side side : List.of(ours, peer)) {
      pgbench.run(side.replica, OPTIONS.get(READS), plan.seconds(), StopWatch.latencies());
    }
    measure(peer, WRITES, plan.seconds());
    for (Work work : List.of(READS, SIMPLE, WRITES, WRITES)) {
      measure(ours, work, Math.max(1, plan.warmUpSeconds() / 4));
    }
    Stints stints = new Stints();
    for (int run = 1; run <= plan.runs(); run++) {
      plan.progress().accept("run " + run + " of " + plan.runs());
      Stint writes = withOurBytes();
      stints.add(WRITES, OURS, writes);
      stints.add(WRITES, POSTGRES, withPeersBytes());
      for (Work work : List.of(SIMPLE, READS)) {
        stints.add(work, OURS, measure(ours, work, plan.seconds()));
        stints.add(work, POSTGRES, measure(peer, work, plan.seconds()));
      }
    }
    // The same rate for all that follows, which both systems can bear.
    double min =
        Math.min(
            stints.spread(WRITES, OURS, Stint::perSecond).median(),
            stints.spread(WRITES, POSTGRES, Stint::perSecond).median());
    List<String> paced = new ArrayList<>(PREPARED);
    // At a higher rate the wait for the turn to write would hide what a slow node adds.
    long rate = Math.max(1, (long) min / 4);
    paced.addAll(List.of("-R", "" + rate));
    figures.add("paced transactions a second", (double) rate);
    plan.progress().accept("slowing a node, again and again");
    SlowNode slow = new SlowNode(nodes.get(2), pgbench, figures);
    ours.committed += slow.measure(ours.primary, paced, 2 * plan.runs() * plan.seconds());
    slow.measureSlowness();
    for (Side side : List.of(ours, peer)) {
      lag(side, paced);
      Pgbench.checkSums(side.primary, side.committed, side.committed);
    }
    return stints;
  }

  private Stint measure(Side side, Work work, int seconds)
      throws IOException, InterruptedException {
    Stint stint =
        side.watch.time(all -> pgbench.run(side.primary, OPTIONS.get(work), seconds, all));
    side.committed += work.equals(READS) ? 0 : (long) stint.amount();
    plan.progress()
        .accept(
            "  %s, %s: %s a second".formatted(work.name(), side.name, (long) stint.perSecond()));
    return stint;
  }

  /** The paper's Table 1. A mirror would send each changed page to every node that gets redo. */
  private Stint withOurBytes() throws IOException, InterruptedException {
    Map<String, Double> before = nodes.get(0).counters();
    Stint stint = measure(ours, WRITES, plan.seconds());
    Map<String, Double> each = nodes.get(0).counters();
    each.replaceAll((name, after) -> (after - before.get(name)) / stint.amount());
    double mirrored = nodes.size() * each.get("page_bytes");
    figures.add("messages to segments, a transaction", each.get("redo_messages"));
    figures.add("bytes of redo to three nodes, a transaction", each.get("redo_bytes"));
    figures.add("bytes of pages to three nodes, a transaction", mirrored);
    figures.add("pages / redo", mirrored / each.get("redo_bytes"));
    figures.add("bytes of redo to the replicas, a transaction", each.get("stream_bytes"));
    return stint;
  }

  private Stint withPeersBytes() throws IOException, InterruptedException, SQLException {
    String position = "SELECT pg_current_wal_lsn() - '0/0'";
    long before = peer.primary.numbers(position).get(0);
    Stint stint = measure(peer, WRITES, plan.seconds());
    double each = (peer.primary.numbers(position).get(0) - before) / stint.amount();
    figures.add("bytes of PostgreSQL's log to three servers, a transaction", 3 * each);
    return stint;
  }

  /** From the answer to a commit until another connection, at a replica, has read it. */
  private void lag(Side side, List<String> paced)
      throws IOException, InterruptedException, SQLException {
    Histogram lags = StopWatch.latencies();
    try (Connection primary = side.primary.connect();
        Connection replica = side.replica.connect();
        PreparedStatement write = primary.prepareStatement(WRITE_MARK);
        PreparedStatement read = replica.prepareStatement(READ_MARK);
        Pgbench.Running load = pgbench.start(side.primary, paced, 3 * plan.seconds())) {
      // The first third warms up both ends of these connections.
      long counted = System.nanoTime() + TimeUnit.SECONDS.toNanos(plan.seconds());
      for (int mark = 1; load.process().isAlive(); mark++) {
        write.setString(1, "" + mark);
        write.execute();
        long begin = System.nanoTime();
        while (!sees(read, mark)) {
          if (System.nanoTime() - begin > TimeUnit.MINUTES.toNanos(1)) {
            throw new IOException("the replica of " + side.name + " does not follow");
          }
        }
        if (begin - counted > 0) {
          lags.recordValue((System.nanoTime() - begin) / 1_000);
        }
        Thread.sleep(LAG_EVERY_MILLIS);
      }
      side.committed += load.await(false).size();
    }
    figures.add("replica's lag, p50 ms, " + side.name, lags.getValueAtPercentile(50) / 1e3);
    figures.add("replica's lag, p99 ms, " + side.name, lags.getValueAtPercentile(99) / 1e3);
  }

  private static boolean sees(PreparedStatement read, int mark) throws SQLException {
    try (ResultSet row = read.executeQuery()) {
      return row.next() && ("" + mark).equals(row.getString(1));
    }
  }
}
