package dev.troupe.company;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.kv.StoreConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A million keys are backed up from three nodes under load, and restored into five. */
@Tag("soak")
@Tag("backup")
@Tag("processes")
class BackupSoak {
  private static final int KEYS = 1_000_000;
  private static final int BATCH = 1_000;

  /** Keys all over the slots that one MSET changes together, again and again. */
  private static final List<String> TOGETHER =
      IntStream.range(0, 20).mapToObj(i -> "round" + i).toList();

  @TempDir Path folder;
  private final long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();

  @Test
  void aMillionKeysMoveToAClusterOfAnotherSize() throws IOException {
    try (TestCluster three = new TestCluster(folder.resolve("a"), 3).storeOnly()) {
      three.up().expect(0);
      fill(three);
      backUpUnderLoad(three);
    }
    try (TestCluster five = new TestCluster(folder.resolve("b"), 5).storeOnly();
        StoreClient store = five.client(5)) {
      five.up().expect(0);
      timed(five, "restore");
      assertThat(store.read("DBSIZE")).isEqualTo((long) KEYS + TOGETHER.size());
      assertThat(Set.copyOf(mget(store, TOGETHER.stream()))).hasSize(1);
      for (int first = 0; first < KEYS; first += BATCH) {
        assertThat(mget(store, batch(first).mapToObj(i -> "key" + i)))
            .isEqualTo(batch(first).mapToObj(i -> "value" + i).toList());
        assertThat(store.read("PEXPIRETIME", "key" + first)).isEqualTo(tomorrow + first);
      }
      assertThat(store.read("PEXPIRETIME", "key1")).isEqualTo(-1L);
    }
  }

  private static IntStream batch(int first) {
    return IntStream.range(first, first + BATCH);
  }

  private void fill(TestCluster cluster) {
    try (StoreClient store = cluster.client(1)) {
      for (int first = 0; first < KEYS; first += BATCH) {
        store.writeAll(batch(first).mapToObj(this::set).toList());
      }
    }
  }

  private byte[][] set(int i) {
    String command = "SET key" + i + " value" + i + (i % 10 == 0 ? " PXAT " + (tomorrow + i) : "");
    return Stream.of(command.split(" ")).map(StoreConnection::bytes).toArray(byte[][]::new);
  }

  private void backUpUnderLoad(TestCluster cluster) {
    try (StoreClient store = cluster.client(2)) {
      writeRound(store, 0);
      CompletableFuture<Void> backup = CompletableFuture.runAsync(() -> timed(cluster, "backup"));
      long longest = 0;
      int round = 0;
      while (!backup.isDone()) {
        long began = System.nanoTime();
        writeRound(store, ++round);
        longest = Math.max(longest, System.nanoTime() - began);
      }
      backup.join();
      System.out.printf("%d writes meanwhile, the slowest in %d ms%n", round, longest / 1_000_000);
    }
  }

  private static void writeRound(StoreClient store, int round) {
    store.write(
        Stream.concat(
                Stream.of("MSET"), TOGETHER.stream().flatMap(key -> Stream.of(key, "" + round)))
            .toArray(String[]::new));
  }

  private static List<String> mget(StoreClient store, Stream<String> keys) {
    List<?> values =
        (List<?>) store.read(Stream.concat(Stream.of("MGET"), keys).toArray(String[]::new));
    return values.stream().map(value -> new String((byte[]) value, UTF_8)).toList();
  }

  private void timed(TestCluster cluster, String command) {
    long began = System.nanoTime();
    Cli.Outcome said =
        cluster.run(command, folder.resolve("backup").toString(), "--timeout=60").expect(0);
    System.out.printf(
        "%s%s in %.1f s: %s", said.err(), command, (System.nanoTime() - began) / 1e9, said.out());
  }
}
