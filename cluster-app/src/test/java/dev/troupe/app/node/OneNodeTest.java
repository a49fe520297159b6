package dev.troupe.app.node;

import static dev.troupe.app.kv.StoreConnection.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.kv.Endpoint;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.place.Place;
import dev.troupe.raft.kv.BackupFile;
import dev.troupe.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.pekko.actor.PoisonPill;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** One node in this JVM, with a password, and with each limit of time as long as can be written. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("node")
@Tag("cluster")
class OneNodeTest {

  private static final String NEVER =
      """
      raft.session.timeout raft.client.request-timeout raft.client.retry-interval raft.lane.dead-after
      raft.read.ask-others-after raft.membership.catch-up-timeout raft.storage.max-backoff
      node.status-limit node.stop-limit node.restart-wait.greatest journal.reopen.at-most
      journal.circuit-breaker.call-timeout snapshot-store.circuit-breaker.call-timeout
      mapreduce.worker-timeout mapreduce.check-interval mapreduce.client.timeout""";

  @TempDir static Path folder;
  private static NodesInThisJvm node;
  private final HttpClient http = HttpClient.newHttpClient();

  @BeforeAll
  static void start() throws IOException {
    Path password = Files.writeString(folder.resolve("secret"), "sesame");
    NodesInThisJvm.configure(
        folder,
        NEVER.replaceAll("\\S+", "troupe.$0 = 1000000 days\n")
            + "troupe.gfs.master.tick = 365 days\ntroupe.kv.max-bytes = 2 MiB\n"
            + "troupe.node.redis-password-file = \""
            + password
            + "\"");
    node = new NodesInThisJvm(folder, 1, AllServices::start);
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  private static Place place() {
    return node.places().get(0);
  }

  private static String troupe(int status, String command, Path file, String which) {
    return run(status, command, file.toString(), which, "--timeout=60");
  }

  private static String run(int status, String... words) {
    StringWriter said = new StringWriter();
    PrintWriter both = new PrintWriter(said, true);
    int ended = MainInThisJvm.run(both, both, words);
    assertThat(ended).as("%s", said).isEqualTo(status);
    return said.toString();
  }

  private static String troupe(int status, String command, Path file) {
    return troupe(status, command, file, "--config=" + place().configFile());
  }

  @Test
  @Order(1)
  void aBackupComesBackWholeAndIntoAnEmptyStoreAlone() throws IOException {
    Path file = folder.resolve("backup");
    byte[] large = new byte[1 << 20];
    new Random(1).nextBytes(large);
    try (StoreClient store =
        new StoreClient(
            List.of(Endpoint.of(place())), Optional.of("sesame"), Duration.ofMinutes(1))) {
      store.writeAll(
          List.<byte[][]>of(
              new byte[][] {bytes("MSET"), bytes("large"), large, {-1, 0}, {}, {}, {1}}));
      store.write("SET", "lock", "mine", "EX", "9000");
      Object deadline = store.read("PEXPIRETIME", "lock");
      Object keys = store.read("KEYS", "*");
      assertThat(troupe(1, "backup", file, "--node=127.0.0.1:" + place().redis()))
          .contains("NOAUTH");
      assertThat(troupe(0, "backup", file)).contains("4 keys");
      assertThat(troupe(1, "restore", file)).contains("not empty");

      store.write("FLUSHALL");
      byte[] whole = Files.readAllBytes(file);
      assertThat(
              troupe(
                  1,
                  "restore",
                  Files.write(folder.resolve("cut"), Arrays.copyOf(whole, whole.length - 1))))
          .contains("cut off");
      assertThat(troupe(1, "restore", ofOneKey(3 << 20, Long.MAX_VALUE)))
          .contains("troupe.kv.max-bytes");
      assertThat(troupe(0, "restore", ofOneKey(1, 5))).contains("the store has 0 now");
      aFailedRestoreClosesTheStoreUntilItIsGivenUp(store, file);

      troupe(0, "restore", file);
      assertThat(store.read("KEYS", "*")).usingRecursiveComparison().isEqualTo(keys);
      assertThat(store.read("GET", "large")).isEqualTo(large);
      assertThat(store.read("PEXPIRETIME", "lock")).isEqualTo(deadline);
    }
  }

  private static List<byte[][]> inDatabase3(String... lines) {
    return Stream.of(Stream.of("SELECT 3"), Stream.of(lines), Stream.of("SELECT 0"))
        .flatMap(some -> some)
        .map(line -> Stream.of(line.split(" ", -1)).map(word -> bytes(word)).toArray(byte[][]::new))
        .toList();
  }

  @Test
  @Order(0)
  void collectionsComeBackWholeAndIntoTheirDatabase() {
    Path file = folder.resolve("collections");
    try (StoreClient store =
            new StoreClient(
                List.of(Endpoint.of(place())), Optional.of("sesame"), Duration.ofMinutes(1));
        Jedis idle = loggedIn()) {
      store.write("FLUSHALL");
      store.writeAll(
          inDatabase3(
              "RPUSH list" + " item".repeat(9_000),
              "EXPIRE list 9000",
              "HSET hash z 1 a 2",
              "SADD set b a",
              "ZADD zset 0.1 a -inf b",
              "XADD stream 1 f v",
              "XADD stream 2 f w",
              "XDEL stream 2",
              "XADD emptied MAXLEN 0 7 f v"));
      List<String> before = collections();
      assertThat(troupe(0, "backup", file)).contains("6 keys");
      assertThat(troupe(1, "restore", file)).contains("not empty");

      store.write("FLUSHALL");
      assertThat(troupe(0, "restore", file)).contains("the store has 6 now");
      assertThat(collections()).isEqualTo(before);
      store.write("FLUSHALL");
      assertThatThrownBy(idle::ping, "a restore disconnects the clients")
          .isInstanceOf(JedisConnectionException.class);
    }
  }

  private static Jedis loggedIn() {
    Jedis client = new Jedis("127.0.0.1", place().redis(), 60_000);
    client.auth("sesame");
    return client;
  }

  private static List<String> collections() {
    try (Jedis reader = loggedIn()) {
      reader.select(3);
      return Stream.of("list", "hash", "set", "zset", "stream", "emptied")
          .map(key -> HexFormat.of().formatHex(reader.dump(key)) + reader.pexpireTime(key))
          .toList();
    }
  }

  private void aFailedRestoreClosesTheStoreUntilItIsGivenUp(StoreClient store, Path other)
      throws IOException {
    String config = "--config=" + place().configFile();
    Path tooLong = ofOneKey(1_500_000, Long.MAX_VALUE);
    String resume = "`troupe restore " + tooLong + " --resume`";
    assertThat(troupe(1, "restore", tooLong)).contains("max-value-bytes", resume);
    assertThatThrownBy(() -> store.read("GET", "lock")).hasMessageStartingWith("LOADING");
    assertThatThrownBy(() -> store.write("SET", "a", "b")).hasMessageStartingWith("LOADING");
    assertThatThrownBy(() -> store.read("PING")).hasMessageStartingWith("LOADING");
    assertThat(new String((byte[]) store.read("INFO"), UTF_8)).contains("\nloading:1\r");
    assertThat(run(3, "status", config)).contains(resume);
    assertThat(ask("GET", "/health").statusCode()).isEqualTo(503);
    assertThat(troupe(1, "backup", folder.resolve("part"))).contains("has not ended");
    assertThat(run(1, "backup", "" + folder.resolve("parts"), "--only=store", config))
        .contains(resume);
    assertThat(troupe(1, "restore", tooLong)).contains("nothing was written", resume);
    assertThat(run(1, "restore", "" + other, "--resume", config)).contains("another backup");
    assertThat(run(1, "restore", "" + tooLong, "--resume", config)).contains("max-value-bytes");

    assertThat(run(0, "restore", "--abandon", config)).contains("store may have only a part");
    assertThat(store.read("DBSIZE")).isEqualTo(0L);
    assertThat(run(1, "restore", "--abandon", config)).contains("no unfinished restore");
  }

  private static Path ofOneKey(int valueBytes, long deadline) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BackupFile.Writer writer = new BackupFile.Writer(out, new BackupFile.Header(1, 1));
    writer.append(
        ByteBuffer.allocate(17 + valueBytes)
            .putInt(1)
            .putInt(valueBytes)
            .putLong(deadline)
            .array());
    writer.finish();
    return Files.write(folder.resolve("one"), out.toByteArray());
  }

  private HttpResponse<String> ask(String method, String path) {
    URI uri = URI.create("http://127.0.0.1:" + place().http() + path);
    return http.sendAsync(
            HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody()).build(),
            HttpResponse.BodyHandlers.ofString())
        .join();
  }

  @Test
  @Order(2)
  void eachRouteAnswersHeadAndNamesItsMethods() {
    for (String path : List.of("/status", "/health", "/health/store", "/metrics", "/nodes")) {
      assertThat(ask("HEAD", path).statusCode()).as(path).isEqualTo(200);
      assertThat(ask("PUT", path).headers().firstValue("Allow")).contains("GET, HEAD");
    }
    assertThat(ask("HEAD", "/members").headers().firstValue("Allow")).contains("POST");
    assertThat(ask("HEAD", "/other").statusCode()).isEqualTo(404);
  }

  @Test
  @Order(3)
  void healthNamesThePartsThatHaveDied() {
    assertThat(ask("GET", "/health").statusCode()).isEqualTo(200);
    for (String part :
        List.of(
            "replicated-host-gfs-master",
            "mapreduce-worker",
            "raft-kv-client",
            "cluster-formation")) {
      node.system(0)
          .classicSystem()
          .actorSelection("/system/" + part)
          .tell(PoisonPill.getInstance(), null);
      Await.until(() -> ask("GET", "/health").body().contains(part));
      assertThat(ask("GET", "/health").statusCode()).isEqualTo(503);
    }
  }
}
