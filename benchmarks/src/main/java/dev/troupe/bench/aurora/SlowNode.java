package dev.troupe.bench.aurora;

import dev.troupe.bench.aurora.Cluster.Node;
import dev.troupe.bench.aurora.Pgbench.Server;
import dev.troupe.bench.aurora.Pgbench.Transaction;
import dev.troupe.bench.result.Spread;
import dev.troupe.bench.work.StopWatch;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * What a slow node adds to the latency of a steady load. Short periods with and without it take
 * turns, so that compilers, collectors and the disk disturb both alike.
 */
record SlowNode(Node node, Pgbench pgbench, Figures figures) {
  private static final long PERIOD_MILLIS = 750;

  /** Comes before each period and does not count, because the node may be catching up. */
  private static final long CHANGE_MILLIS = 200;

  private static final int RESAMPLINGS = 1_000;
  private static final String FIXED_WORK =
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 50000)"
          + " SELECT count(*) FROM n";

  private record Period(long beginMillis, long endMillis) {
    /** Of the transactions that were due in it. */
    Histogram latencies(List<Transaction> all) {
      Histogram latencies = StopWatch.latencies();
      all.stream()
          .filter(it -> it.dueMillis() >= beginMillis && it.dueMillis() < endMillis)
          .forEach(it -> latencies.recordValue(it.micros()));
      return latencies;
    }
  }

  /** Returns how many transactions have committed. */
  long measure(Server writer, List<String> paced, int pairs)
      throws IOException, InterruptedException {
    List<Period> usual = new ArrayList<>();
    List<Period> slowed = new ArrayList<>();
    List<Transaction> all;
    int seconds = 3 + (int) (2L * pairs * (PERIOD_MILLIS + CHANGE_MILLIS + 20) / 1_000);
    try (Pgbench.Running load = pgbench.start(writer, paced, seconds)) {
      Thread.sleep(1_000);
      for (int pair = 0; pair < pairs; pair++) {
        usual.add(period());
        SlowProcess slow = new SlowProcess(node.process());
        try (slow) {
          slowed.add(period());
        }
      }
      all = load.await(false);
    }
    report(
        usual.stream().map(it -> it.latencies(all)).toList(),
        slowed.stream().map(it -> it.latencies(all)).toList());
    return all.size();
  }

  private static Period period() throws InterruptedException {
    Thread.sleep(CHANGE_MILLIS);
    long begin = System.currentTimeMillis();
    Thread.sleep(PERIOD_MILLIS);
    return new Period(begin, System.currentTimeMillis());
  }

  private void report(List<Histogram> usual, List<Histogram> slowed) {
    int[] each = IntStream.range(0, usual.size()).toArray();
    for (int rank : List.of(50, 99)) {
      figures.add("p" + rank + " ms, paced", millis(usual, each, rank));
      figures.add("p" + rank + " ms, paced, with a slow node", millis(slowed, each, rank));
    }
    String name = "p99 with / without the slow node";
    figures.add(name, millis(slowed, each, 99) / millis(usual, each, 99));
    // The bootstrap draws whole pairs, because one pause delays many transactions together.
    Random random = new Random(0);
    double[] ratios =
        IntStream.range(0, RESAMPLINGS)
            .mapToObj(i -> random.ints(each.length, 0, each.length).toArray())
            .mapToDouble(drawn -> millis(slowed, drawn, 99) / millis(usual, drawn, 99))
            .sorted()
            .toArray();
    figures.add(name + ", 90 % interval, from", ratios[RESAMPLINGS / 20]);
    figures.add(name + ", 90 % interval, to", ratios[RESAMPLINGS - 1 - RESAMPLINGS / 20]);
  }

  private static double millis(List<Histogram> periods, int[] chosen, int percentile) {
    Histogram sum = new Histogram(3);
    IntStream.of(chosen).forEach(i -> sum.add(periods.get(i)));
    return sum.getValueAtPercentile(percentile) / 1e3;
  }

  /** How many times as long the slowed node takes for a query that needs only its processor. */
  void measureSlowness() throws IOException, SQLException {
    try (Connection connection = node.server("replica").connect();
        PreparedStatement query = connection.prepareStatement(FIXED_WORK)) {
      nanos(query, 30); // for the JIT compiler
      double usual = nanos(query, 5);
      SlowProcess slow = new SlowProcess(node.process());
      try (slow) {
        figures.add("a query's time at that node, slowed / usual", nanos(query, 5) / usual);
      }
    }
  }

  private static double nanos(PreparedStatement query, int times) throws SQLException {
    List<Double> all = new ArrayList<>();
    while (all.size() < times) {
      long begin = System.nanoTime();
      query.execute();
      all.add((double) (System.nanoTime() - begin));
    }
    return Spread.of(all).median();
  }
}
