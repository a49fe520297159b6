package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.disk.Disk;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.kv.StoreConnection;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Deadlines on three processes, whose wall clocks libfaketime steps; the machine's clock stays. */
@Tag("soak")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("store")
@Tag("processes")
class TimeSoak {
  @TempDir static Path folder;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster = new TestCluster(folder, 3).storeOnly();
    cluster.up().expect(0);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  @Order(1)
  void noKeyIsReadAfterItsDeadline() {
    for (int node = 1; node <= 3; node++) {
      try (StoreClient store = cluster.client(node)) {
        for (int round = 0; round < 50; round++) {
          store.write("SET", "a", "1", "PX", "60");
          Await.pause(Duration.ofMillis(62));
          assertThat(store.read("GET", "a")).as("round %d at n%d", round, node).isNull();
        }
      }
    }
  }

  @Test
  @Order(2)
  void norWhenThirtyThousandAreDueJustBefore() {
    try (StoreClient store = cluster.client(1)) {
      long due = System.currentTimeMillis() + 10_000;
      for (int first = 0; first < 30_000; first += 1_000) {
        store.writeAll(
            IntStream.range(first, first + 1_000)
                .mapToObj(
                    i ->
                        Stream.of("SET", "key" + i, "1", "PXAT", "" + due)
                            .map(StoreConnection::bytes)
                            .toArray(byte[][]::new))
                .toList());
      }
      assertThat(store.read("DBSIZE")).isEqualTo(30_000L);
      Await.pause(Duration.ofMillis(Math.max(0, due - 60 - System.currentTimeMillis())));
      store.write("SET", "last", "1", "PX", "60");
      Await.pause(Duration.ofMillis(62));
      long asked = System.nanoTime();
      assertThat(store.read("GET", "last")).isNull();
      System.out.printf("GET behind 30,000 due keys: nil after %d ms%n", millisSince(asked));
      assertThat(store.read("EXISTS", "key0", "key9999")).isEqualTo(0L);
    }
  }

  @Test
  @Order(3)
  void locksLastTheirTimeWhenTheWallClockIsStepped() throws IOException {
    restartWithFakeClocks();
    try (StoreClient store = cluster.client(1)) { // one session, which must outlive the steps too
      long taken = System.nanoTime();
      store.write("SET", "long", "A", "NX", "EX", "600");
      for (int days : new int[] {-1, 1}) {
        aShortLockLastsOverAStep(store, days);
        anotherLeads(days);
        assertThat(store.write("SET", "long", "B", "NX")).isNull();
        long left = (Long) store.read("PTTL", "long");
        assertThat(left + millisSince(taken)).isBetween(598_000L, 604_000L);
      }
    }
  }

  private static void aShortLockLastsOverAStep(StoreClient store, int days) throws IOException {
    String lock = "short" + days;
    long taken = System.nanoTime();
    store.write("SET", lock, "A", "NX", "PX", "3000");
    setClocks(days);
    Await.until("the lock is free", () -> store.write("SET", lock, "B", "NX") != null);
    long held = millisSince(taken);
    System.out.printf("wall clocks at %+d day: a lock of 3 s was held for %d ms%n", days, held);
    assertThat(held).isBetween(2_960L, 6_000L); // log time may run 1 % fast
  }

  /** The time at which it says that it took over proves that the nodes see the step. */
  private static void anotherLeads(int days) {
    int next = TestCluster.leader(cluster.await("whole", TestCluster::isWhole)) % 3 + 1;
    cluster.execute("members", "transfer", "n" + next).expect(0);
    String path = "/nodes/" + (next - 1) + "/groups/0/roleSince";
    Instant since =
        Instant.parse(
            cluster.await("it says when", it -> it.at(path).isTextual()).at(path).asText());
    assertThat(Duration.between(Instant.now(), since).minusDays(days).abs())
        .isLessThan(Duration.ofMinutes(5));
  }

  private static void restartWithFakeClocks() throws IOException {
    cluster.down();
    setClocks(0);
    Map<String, String> environment =
        Map.of(
            "LD_PRELOAD",
            library().toString(),
            "FAKETIME_TIMESTAMP_FILE",
            folder.resolve("clock").toString(),
            "FAKETIME_CACHE_DURATION",
            "1",
            "FAKETIME_DONT_FAKE_MONOTONIC",
            "1",
            "FAKETIME_FORCE_MONOTONIC_FIX",
            "0");
    for (int node = 1; node <= 3; node++) {
      cluster.startNode(node, environment);
    }
    cluster.await("whole", TestCluster::isWhole);
  }

  private static Path library() throws IOException {
    try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
      return folders
          .map(it -> it.resolve("faketime/libfaketimeMT.so.1"))
          .filter(Files::exists)
          .findFirst()
          .orElseThrow(() -> new AssertionError("needs Debian's package libfaketime"));
    }
  }

  private static void setClocks(int days) throws IOException {
    Disk.replace(folder.resolve("clock"), "%+dd%n".formatted(days));
  }

  private static long millisSince(long nanos) {
    return (System.nanoTime() - nanos) / 1_000_000;
  }
}
