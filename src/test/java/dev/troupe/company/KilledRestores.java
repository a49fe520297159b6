package dev.troupe.company;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.kv.Endpoint;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.kv.StoreConnection;
import dev.troupe.app.process.Waits;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Backs up a cluster with data in all services, and kills the restores of that backup. */
final class KilledRestores {
  /** The users and five services are reported before the store is written. */
  static final int BEFORE_STORE = 6;

  private static final int KEYS = 60_000;
  private static final int LISTS = 20;
  private static final int BATCH = 1_000;
  private static final int ITEMS = 2_000;
  private static final String UNFINISHED = "has not ended";

  /** A time after the report of so many services. */
  record Moment(int services, int millis) {}

  private final Path folder;
  private final int nodes;
  private final String backup;
  private final String secret;
  private final Map<String, Object> expected;

  /** With so many nodes to restore into, and so many files in each file system. */
  KilledRestores(Path folder, int nodes, int files) throws IOException {
    this.folder = folder;
    this.nodes = nodes;
    this.backup = folder.resolve("backup").toString();
    try (TestCluster old = prepare("old", 1);
        InJvmNodes node = new InJvmNodes(old)) {
      node.up();
      fill(old, files);
      secret = old.execute("users", "add", "ann", "--admin").ok().out().strip().split(":", 2)[1];
      old.execute("backup", "--all", backup).ok();
      old.execute("backup", "--only", "zookeeper", backup + "-other").ok();
      expected = contents(old);
    }
  }

  private TestCluster prepare(String name, int count) throws IOException {
    Path data = Files.createDirectory(folder.resolve(name));
    Files.writeString(
        data.resolve("troupe.conf"),
        """
        troupe.node.roles = [store, gfs, frangipani, zookeeper, craq, aurora, s3]
        troupe.frangipani.lock.lease = 3 s
        troupe.journal.reserve-bytes = 4 MiB
        """);
    return new TestCluster(data, count);
  }

  private void fill(TestCluster cluster, int files) throws IOException {
    Path tree = folder.resolve("tree");
    Random random = new Random(1);
    for (int i = 0; i < files; i++) {
      byte[] bytes = new byte[1 + random.nextInt(300_000)];
      random.nextBytes(bytes);
      Files.write(Files.createDirectories(tree.resolve("d" + i % 7)).resolve("f" + i), bytes);
    }
    cluster.execute("gfs", "put", "-r", "" + tree, "/tree").ok();
    cluster.execute("fs", "put", "-r", "" + tree, "/tree").ok();
    cluster.execute("zk", "create", "-p", "/app/config/colour", "blue").ok();
    String rows = "WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT i + 1 FROM n WHERE i < 5000)";
    cluster
        .execute("sql", "CREATE TABLE t AS " + rows + " SELECT i, hex(randomblob(50)) AS v FROM n")
        .ok();
    String sets =
        IntStream.range(0, ITEMS)
            .mapToObj(i -> "set i%d %d 0 4 noreply\r\n%04d\r\n".formatted(i, i, i))
            .collect(Collectors.joining());
    say(cluster.place(1).port("memcached"), sets + "quit\r\n");
    try (StoreClient store = cluster.client(1)) {
      for (int first = 0; first < KEYS; first += BATCH) {
        List<byte[][]> commands = new ArrayList<>();
        for (int i = first; i < first + BATCH; i++) {
          String command = i % 2 == 0 ? "SET key" + i : "RPUSH list" + i / 2 % LISTS;
          commands.add(
              Stream.of((command + " " + i).split(" "))
                  .map(StoreConnection::bytes)
                  .toArray(byte[][]::new));
        }
        store.writeAll(commands);
      }
    }
  }

  private Map<String, Object> contents(TestCluster cluster) throws IOException {
    Map<String, Object> all = new TreeMap<>();
    for (String system : List.of("gfs", "fs")) {
      Path copy = Files.createTempDirectory(folder, system).resolve("copy");
      cluster.execute(system, "get", "-r", "/tree", "" + copy).ok();
      try (Stream<Path> files = Files.walk(copy)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          all.put(system + " " + copy.relativize(file), Arrays.hashCode(Files.readAllBytes(file)));
        }
      }
    }
    all.put("users", cluster.execute("users", "list").ok().out());
    all.put("znodes", cluster.execute("zk", "ls", "-R", "/app").ok().out());
    all.put("rows", cluster.execute("sql", "--json", "SELECT * FROM t").ok().out().hashCode());
    String login = "set login 0 0 %d\r\nann %s\r\n".formatted(4 + secret.length(), secret);
    String gets =
        IntStream.range(0, ITEMS).mapToObj(i -> "get i" + i + "\r\n").collect(Collectors.joining());
    String items = say(cluster.place(1).port("memcached"), login + gets + "quit\r\n");
    assertThat(items).contains("VALUE i" + (ITEMS - 1));
    all.put("items", items.hashCode());
    try (StoreClient store = store(cluster, 1, Optional.of(secret))) {
      all.put("keys", store.read("DBSIZE"));
      for (int first = 0; first < KEYS; first += BATCH) {
        Stream<String> keys = IntStream.range(first, first + BATCH).mapToObj(i -> "key" + i);
        all.put(
            "key" + first,
            hash(store.read(Stream.concat(Stream.of("MGET"), keys).toArray(String[]::new))));
      }
      for (int i = 0; i < LISTS; i++) {
        all.put("list" + i, hash(store.read("LRANGE", "list" + i, "0", "-1")));
      }
    }
    return all;
  }

  private static int hash(Object values) {
    return Arrays.deepHashCode(((List<?>) values).toArray());
  }

  private static StoreClient store(TestCluster cluster, int node, Optional<String> secret) {
    return new StoreClient(List.of(Endpoint.of(cluster.place(node))), secret, Cli.LIMIT);
  }

  /** Each run but the first resumes. All nodes are killed too, with the last run. */
  void intoNewCluster(String name, Moment... moments) throws IOException {
    try (TestCluster cluster = prepare(name, nodes);
        InJvmNodes again = new InJvmNodes(cluster)) {
      cluster.executeUp().ok();
      if (nodes > 1) {
        cluster.execute("shards", "spread").ok();
      }
      boolean isUnfinished = false;
      for (int i = 0; i < moments.length && (i == 0 || isUnfinished); i++) {
        isUnfinished = kill(cluster, moments[i], i > 0);
        System.out.printf(
            "%tT %s, killed at %s: %s%n",
            System.currentTimeMillis(),
            name,
            moments[i],
            isUnfinished ? "unfinished" : "had ended");
        if (isUnfinished && i == moments.length - 1) {
          cluster.kill(IntStream.rangeClosed(1, nodes).toArray());
          again.up();
        }
        if (isUnfinished) {
          everybodyHears(cluster);
        }
      }
      if (isUnfinished) {
        cluster.execute("restore", backup).refused("--resume");
        cluster.execute("restore", backup + "-other", "--resume").refused("another backup");
        cluster.execute(resumption(cluster)).ok();
      }
      Await.until("status ends with 0", () -> cluster.execute("status").status() == 0);
      assertThat(contents(cluster)).isEqualTo(expected);
    }
  }

  /** The command that {@code status} names. */
  private static String[] resumption(TestCluster cluster) {
    String advice = cluster.status().path("unfinishedRestore").asText();
    return advice.split("`", -1)[1].substring("troupe ".length()).split(" ", -1);
  }

  /** Returns false if the restore has ended before that moment. */
  private boolean kill(TestCluster cluster, Moment moment, boolean resume) {
    Cli.Running run =
        cluster.start(resume ? resumption(cluster) : new String[] {"restore", backup});
    Await.value(
        "the restore comes to " + moment,
        Cli.LIMIT,
        () ->
            !run.process().isAlive()
                || (run.outSoFar().split("\\(generation", -1).length > moment.services()
                    && (resume
                        || moment.services() > 0
                        || cluster.status().has("unfinishedRestore"))),
        reached -> reached);
    Waits.pause(Duration.ofMillis(moment.millis()));
    run.process().destroyForcibly();
    Cli.Outcome outcome = run.await();
    assertThat(outcome.status()).as("%s", outcome).isIn(0, 137);
    return cluster.status().has("unfinishedRestore");
  }

  private void everybodyHears(TestCluster cluster) throws IOException {
    assertThat(cluster.execute("status").expect(3).out()).contains(backup, "--resume");
    Path part = Files.createTempDirectory(folder, "part");
    cluster.execute("backup", "--all", "" + part).refused(UNFINISHED);
    assertThat(part.resolve("store.bak")).doesNotExist();
    for (String line : List.of("gfs ls /", "fs ls /", "zk ls /", "sql VALUES(1)", "kv get key0")) {
      Cli.Outcome outcome = cluster.execute(line.split(" ", -1));
      assertThat(outcome.status()).as(line).isNotZero();
      assertThat(outcome.err()).as(line).contains(UNFINISHED);
    }

    String get = "GET /v2 HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    for (int node = 1; node <= nodes; node++) {
      // The users may or may not have come, and may do so only now.
      String read = "GET key0\r\nAUTH %s\r\nGET key0\r\nQUIT\r\n".formatted(secret);
      assertThat(say(cluster.place(node).redis(), read)).contains("-LOADING").doesNotContain("$");
      Map<String, String> greetings =
          Map.of(
              "memcached",
              "",
              "sftp",
              "",
              "sql",
              "\0\0\0\20\0\3\0\0user\0a\0\0",
              "hrana",
              get,
              "webhdfs",
              get,
              "s3",
              get);
      for (var port : greetings.entrySet()) {
        assertThat(say(cluster.place(node).port(port.getKey()), port.getValue()))
            .as("%s at n%d", port.getKey(), node)
            .contains(UNFINISHED);
      }
      int zookeeper = cluster.place(node).port("zookeeper");
      assertThat(say(zookeeper, "\0\0\0\55" + "\0".repeat(45))).as("a handshake").isEmpty();
      assertThat(say(zookeeper, "ruok")).isEqualTo("imok");
      assertThat(say(zookeeper, "isro")).isEqualTo("null");
    }
  }

  /** Reads until the port closes the connection or tells of the restore. */
  private static String say(int port, String words) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) Cli.LIMIT.toMillis());
      socket.getOutputStream().write(words.getBytes(ISO_8859_1));
      StringBuilder heard = new StringBuilder();
      byte[] piece = new byte[1 << 16];
      for (int count = 0; count >= 0 && heard.indexOf(UNFINISHED) < 0; ) {
        count = socket.getInputStream().read(piece);
        heard.append(new String(piece, 0, Math.max(0, count), UTF_8));
      }
      return heard.toString();
    }
  }
}
