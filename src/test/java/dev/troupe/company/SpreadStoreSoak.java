package dev.troupe.company;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.status.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store whose group kv lives on one voter, and kv2 on three workers. The key "a" is in kv2. */
@Tag("soak")
@Tag("store")
@Tag("processes")
class SpreadStoreSoak {
  private static final int KEYS = 1_400;

  @TempDir Path folder;
  @AutoClose private TestCluster cluster;

  @BeforeEach
  void spread() throws IOException {
    cluster = new TestCluster(folder.resolve("original"), 1, 3).storeOnly();
    Files.writeString(
        cluster.data().resolve("troupe.conf"),
        "troupe { kv.max-bytes = 1 MiB, shards.transfer-pause = 1 ms }\n",
        StandardOpenOption.APPEND);
    cluster.up("--workers=3").expect(0);
    cluster.execute("shards", "spread").expect(0);
    cluster.execute("shards", "join").expect(0);
  }

  @Test
  void aBackupThatNoNodeCouldHoldAloneIsRestored() {
    try (StoreClient store = cluster.client(1)) {
      IntStream.range(0, KEYS).forEach(i -> store.write("SET", "key" + i, value(i)));
      String file = folder.resolve("store.bak").toString();
      cluster.execute("backup", file).expect(0);
      store.write("FLUSHALL");
      cluster.execute("restore", file).expect(0);
      for (int i = 0; i < KEYS; i++) {
        assertThat(new String((byte[]) store.read("GET", "key" + i), UTF_8)).isEqualTo(value(i));
      }

      store.write("FLUSHALL");
      cluster.execute("shards", "leave", "kv2").expect(0);
      assertThat(cluster.execute("restore", file).expect(1).err()).contains("nothing was written");
    }
  }

  private static String value(int number) {
    return "%010d".formatted(number).repeat(100);
  }

  @Test
  void aCopyThatLacksAWorkerLeavesTheOriginalsAlone() throws IOException {
    cluster.write(1, "SET", "a", "both");
    cluster.down();
    Path copied = folder.resolve("copy");
    Cli.start(new ProcessBuilder("cp", "-r", "original", "copy").directory(folder.toFile()))
        .await()
        .expect(0);
    ClusterFile all = ClusterFile.read(copied).orElseThrow();
    all.with(all.later().remove("w3")).write();
    cluster.up().expect(0);
    try (TestCluster copy = new TestCluster(copied, 1, 3)) {
      copy.up().expect(0);
      for (int i = 0; i < 1_000; i++) {
        copy.write(1, "SET", "a", "copy " + i);
      }
      cluster.write(1, "APPEND", "a", " and more");
      cluster.await("the original's members agree", SpreadStoreSoak::hasOneShortLog);
      assertThat(cluster.get(1, "a")).isEqualTo("both and more");
      assertThat(copy.get(1, "a")).isEqualTo("copy 999");
    }
  }

  private static boolean hasOneShortLog(JsonNode status) {
    return TestCluster.isWhole(status)
        && status.findValues("commit").stream().allMatch(commit -> commit.asLong() < 1_000);
  }
}
