package dev.troupe.company;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.company.Cli.Outcome;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The database on real processes, with pgbench, psql and sqlite3. */
@Tag("soak")
@Tag("aurora")
@Tag("processes")
class AuroraSoak {
  private static final Duration LIMIT = dilated(Duration.ofMinutes(2));
  private static final Pattern PROCESSED = Pattern.compile("actually processed: (\\d+)");
  private static final int CLIENTS = 4;

  /** Each transaction adds one amount to an account, a teller and a branch, and notes it. */
  private static final String SUMS =
      "SELECT count(*), sum(delta), (SELECT sum(abalance) FROM pgbench_accounts),"
          + " (SELECT sum(tbalance) FROM pgbench_tellers),"
          + " (SELECT sum(bbalance) FROM pgbench_branches) FROM pgbench_history";

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<Integer, String> ports = new ConcurrentHashMap<>();
  private final AtomicLong answered = new AtomicLong();
  private final AtomicLong inDoubt = new AtomicLong();
  private TestCluster cluster;
  @TempDir Path folder;

  /** Runs pgbench again and again, because a client ends at a commit of unknown outcome. */
  private final class Load implements AutoCloseable {
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final Future<?> work;

    Load(int node) {
      work =
          threads.submit(
              () -> {
                while (!stopping.get()) {
                  Outcome run =
                      pgbench(node, "-n", "-c", "" + CLIENTS, "-T", "2", "-M", "prepared");
                  Matcher processed = PROCESSED.matcher(run.out());
                  assertThat(processed.find()).as("%s", run).isTrue();
                  answered.addAndGet(Long.parseLong(processed.group(1)));
                  List<String> ended =
                      run.err().lines().filter(it -> it.contains("ERROR")).toList();
                  assertThat(ended).allMatch(line -> line.contains("unknown whether"));
                  inDoubt.addAndGet(ended.size());
                }
              });
    }

    /** Until a run that began after this call has committed. */
    void awaitCommits() {
      for (int run = 0; run < 2; run++) {
        long before = answered.get();
        Await.until("the condition holds", LIMIT, () -> answered.get() > before || work.isDone());
      }
    }

    @Override
    public void close() {
      stopping.set(true);
      assertThat(work).succeedsWithin(LIMIT);
    }
  }

  @AfterEach
  void end() {
    threads.shutdownNow();
    cluster.close();
  }

  @Test
  void theSumsAreRightAfterTheWriterWasKilledThreeTimesAndFrozenOnce() throws IOException {
    start("");
    for (int round = 1; round <= 3; round++) {
      int writer = number(awaitSettled(now -> true).path("writer").asText());
      int other = writer % 3 + 1;
      try (Load load = new Load(other)) {
        load.awaitCommits();
        cluster.kill(writer);
        load.awaitCommits(); // with a zone down
      }
      System.out.printf("n%d killed; %s%n", writer, checkSums(other));
      cluster.up().expect(0);
      findPorts();
    }

    int writer = number(awaitSettled(now -> true).path("writer").asText());
    long pid = cluster.pid(writer);
    try (Load load = new Load(writer % 3 + 1)) {
      load.awaitCommits();
      TestCluster.signal("STOP", pid);
      try {
        load.awaitCommits();
      } finally {
        TestCluster.signal("CONT", pid);
      }
      load.awaitCommits();
    }
    cluster.up().expect(0); // The others may have removed it, and then it has ended.
    findPorts();
    awaitSettled(now -> true);
    String sums = checkSums(writer);
    System.out.printf(
        "n%d frozen; %s; %s answered, %s in doubt%n", writer, sums, answered, inDoubt);

    String file = folder.resolve("export.db").toString();
    cluster.run("sql", "export", file).expect(0);
    assertThat(program("sqlite3", file, "PRAGMA integrity_check; " + SUMS).expect(0).out())
        .isEqualTo("ok\n" + sums + "\n");
  }

  @Test
  void readsOutlastAZoneAndASegmentAndALostNodeIsRebuilt() throws IOException {
    start(
        "troupe.aurora { volume { groups = 1, replace-after = 10 s }, sql.replica-reads-after = 5 s }",
        "--workers",
        "1");
    JsonNode spread = awaitSettled(now -> !holding(now, 1).isEmpty());
    int zone = holding(spread, 2).get(0);
    int segment = holding(spread, 1).get(1);
    int reader = holding(spread, 2).get(1);
    try (Load load = new Load(reader)) {
      load.awaitCommits();
    }
    String sums = checkSums(reader);
    kill(zone, segment);
    Outcome refused = psql(reader, "INSERT INTO pgbench_history (delta) VALUES (0)");
    System.out.println("with three segments: " + refused.err());
    assertThat(refused.err()).containsPattern("not available|unknown whether");
    assertThat(psql(reader, SUMS + " WHERE tid NOT NULL").expect(0).out().strip()).isEqualTo(sums);

    cluster.up().expect(0);
    findPorts();
    JsonNode whole = awaitSettled(now -> !holding(now, 1).isEmpty());
    int lost = holding(whole, 2).get(0);
    int survivor = holding(whole, 2).get(1);
    psql(survivor, "DELETE FROM pgbench_history WHERE tid IS NULL").expect(0);
    try (Load load = new Load(survivor)) {
      kill(lost);
      // A dead node without segments leaves the status.
      awaitSettled(now -> holding(now, 2).size() == 3 && !holding(now, 2).contains(lost));
      load.awaitCommits();
    }
    System.out.printf("node %d was rebuilt; %s%n", lost, checkSums(survivor));
  }

  private void start(String settings, String... more) throws IOException {
    Path data = Files.createDirectory(folder.resolve("data"));
    Files.writeString(data.resolve("troupe.conf"), "troupe.node.roles = [store, gfs]\n" + settings);
    cluster = new TestCluster(data, 3, 1);
    List<String> options = new ArrayList<>(List.of("--with", "aurora"));
    options.addAll(List.of(more));
    cluster.up(options.toArray(String[]::new)).expect(0);
    findPorts();
    pgbench(1, "-i", "-q").expect(0);
  }

  /** Unlike the cluster's own method, it also finds the worker. */
  private void kill(Integer... nodes) {
    for (long pid : Stream.of(nodes).map(cluster::pid).toList()) {
      TestCluster.signal("KILL", pid);
    }
  }

  private void findPorts() {
    for (JsonNode node : cluster.status().path("nodes")) {
      ports.put(number(node.path("name").asText()), node.at("/ports/sql").asText());
    }
  }

  private static int number(String node) {
    return node.equals("w1") ? 4 : Integer.parseInt(node.substring(1));
  }

  /** The nodes with so many segments. */
  private static List<Integer> holding(JsonNode volume, int segments) {
    List<Integer> nodes = new ArrayList<>();
    for (JsonNode node : volume.path("nodes")) {
      if (node.path("segments").asInt() == segments) {
        nodes.add(number(node.path("name").asText()));
      }
    }
    return nodes;
  }

  private String checkSums(int node) {
    String row = psql(node, SUMS).expect(0).out().strip();
    List<String> numbers = List.of(row.split("\\|"));
    assertThat(numbers.subList(1, 5)).containsOnly(numbers.get(1));
    assertThat(Long.parseLong(numbers.get(0)))
        .as("transactions, of which %s are in doubt", inDoubt)
        .isBetween(answered.get(), answered.get() + inDoubt.get());
    return row;
  }

  private JsonNode awaitSettled(Predicate<JsonNode> wanted) {
    JsonNode[] now = new JsonNode[1];
    Await.until(
        "the condition holds",
        LIMIT,
        () -> {
          now[0] = TestCluster.json(cluster.execute("sql", "status", "--json"));
          return now[0].path("settled").asBoolean() && wanted.test(now[0]);
        });
    return now[0];
  }

  private Outcome psql(int node, String sql) {
    return program("psql", "-XAt", "-c", sql, server(node));
  }

  private Outcome pgbench(int node, String... options) {
    List<String> words = new ArrayList<>(List.of("pgbench"));
    words.addAll(List.of(options));
    words.add(server(node));
    return program(words.toArray(String[]::new));
  }

  private String server(int node) {
    return "host=127.0.0.1 user=soak dbname=soak port=" + ports.get(node);
  }

  private static Outcome program(String... words) {
    return Cli.start(new ProcessBuilder(words)).await();
  }
}
