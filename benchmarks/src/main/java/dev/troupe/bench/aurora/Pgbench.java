package dev.troupe.bench.aurora;

import dev.troupe.bench.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * PostgreSQL's own benchmark, which logs each transaction.
 *
 * @param folder for its logs
 */
record Pgbench(Path program, Path folder, int clients) {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  /** Its status when a client has given up, as after a commit whose outcome is unknown. */
  private static final int CLIENT_ABORTED = 2;

  /** One server, for libpq and for pgjdbc. */
  record Server(String connectionString, String url) {
    Connection connect() throws SQLException {
      return DriverManager.getConnection(url);
    }

    /** The first row of a query. */
    List<Long> numbers(String sql) throws SQLException {
      try (Connection connection = connect();
          Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery(sql)) {
        row.next();
        List<Long> numbers = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
          numbers.add(row.getLong(i));
        }
        return numbers;
      }
    }

    void execute(String sql) throws SQLException {
      try (Connection connection = connect();
          Statement statement = connection.createStatement()) {
        statement.execute(sql);
      }
    }
  }

  void initialize(Server server, int scale) throws IOException, InterruptedException {
    Program.run(
        List.of(program.toString(), "-i", "-q", "-s", "" + scale, server.connectionString()),
        LIMIT);
  }

  /** Returns how many transactions have committed. */
  long run(Server server, List<String> options, int seconds, Histogram latencies)
      throws IOException, InterruptedException {
    try (Running running = start(server, options, seconds)) {
      List<Transaction> all = running.await(false);
      all.forEach(it -> latencies.recordValue(it.micros()));
      return all.size();
    }
  }

  Running start(Server server, List<String> options, int seconds) throws IOException {
    Path logs = Files.createTempDirectory(folder, "pgbench");
    List<String> words = new ArrayList<>(List.of(program.toString(), "-n", "-c", "" + clients));
    words.addAll(List.of("-T", "" + seconds, "-l", "--log-prefix=" + logs.resolve("log")));
    words.addAll(options);
    words.add(server.connectionString());
    return new Running(Program.logging(words, logs.resolve("out")).start(), logs);
  }

  /** One that is under way. */
  record Running(Process process, Path logs) implements AutoCloseable {
    /** Returns the transactions that have committed. */
    List<Transaction> await(boolean mayAbort) throws IOException, InterruptedException {
      int status =
          process.waitFor(2 * LIMIT.toSeconds(), TimeUnit.SECONDS) ? process.exitValue() : -1;
      if (status != 0 && !(mayAbort && status == CLIENT_ABORTED)) {
        throw new IOException("pgbench has failed: " + Files.readString(logs.resolve("out")));
      }
      try (Stream<String> lines = Files.lines(logs.resolve("log." + process.pid()))) {
        return lines.flatMap(Transaction::of).toList();
      }
    }

    @Override
    public void close() {
      process.destroyForcibly();
    }
  }

  /** Its latency counts from when it was due, which is a time of the wall clock. */
  record Transaction(long dueMillis, long micros) {
    /** A line's third word is the latency or a failure's cause, and its fifth and sixth the end. */
    private static Stream<Transaction> of(String line) {
      String[] words = line.split(" ", 7);
      if (!Character.isDigit(words[2].charAt(0))) {
        return Stream.empty();
      }
      long micros = Long.parseLong(words[2]);
      long end = Long.parseLong(words[4]) * 1_000_000 + Long.parseLong(words[5]);
      return Stream.of(new Transaction((end - micros) / 1_000, micros));
    }
  }

  /**
   * Each transaction adds one amount to an account, a teller and a branch, and notes it.
   *
   * @throws IOException if the four sums differ, or the number of those noted is out of its bounds
   */
  static void checkSums(Server server, long min, long max) throws IOException, SQLException {
    List<Long> found =
        server.numbers(
            "SELECT count(*), sum(delta), (SELECT sum(abalance) FROM pgbench_accounts),"
                + " (SELECT sum(tbalance) FROM pgbench_tellers),"
                + " (SELECT sum(bbalance) FROM pgbench_branches) FROM pgbench_history");
    if (found.get(0) < min
        || found.get(0) > max
        || found.stream().skip(1).distinct().count() != 1) {
      throw new IOException("after " + min + " commits the count and the sums are " + found);
    }
  }
}
