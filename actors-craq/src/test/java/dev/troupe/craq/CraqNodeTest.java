package dev.troupe.craq;

import static dev.troupe.testing.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.craq.CraqAdmin.Page;
import dev.troupe.craq.Result.Status;
import dev.troupe.craq.memcached.MemcachedPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real nodes, with RocksDB and the journal. */
@Tag("cluster")
class CraqNodeTest {
  private static final String SETTINGS =
      "troupe.craq { call-timeout = 60s, write-buffer-bytes = 2 MiB }";

  private static final Key KEY = Key.of("visits");

  @Test
  void oneNodeAnswersMemcachedsCommandsAndKeepsAllOverARestart() {
    try (TroupeCluster cluster = cluster(1).start()) {
      Craq craq = client(cluster, "n1");
      long token = await(craq.set(KEY, bytes("9"), -1, Expiry.NEVER)).token();
      assertThat(await(craq.increment(KEY, 1)).number()).isEqualTo(10);
      assertThat(await(craq.cas(KEY, bytes("x"), 0, Expiry.NEVER, token)).status())
          .isEqualTo(Status.EXISTS);
      assertThat(await(craq.getAndTouch(KEY, Expiry.after(Duration.ofHours(1))))).isPresent();
      // A loaded machine can end a lease, and a read then waits for the next one.
      assertThat(IntStream.range(0, 3).filter(attempt -> isReadAtOnce(craq))).isNotEmpty();
      byte[] large = new byte[Item.MAX_BYTES];
      for (int i = 0; i < 5; i++) { // two checkpoints, and events behind them
        assertThat(await(craq.set(Key.of("large" + i), large)).isDone()).isTrue();
      }
      await(craq.delete(Key.of("large0")));

      cluster.restart("n1");

      assertThatThrownBy(() -> await(craq.set(KEY, large))).hasCauseInstanceOf(CraqException.class);
      Item item = await(client(cluster, "n1").get(KEY)).orElseThrow();
      assertThat(item.value()).isEqualTo(bytes("10"));
      assertThat(item.flags()).isEqualTo(-1);
      assertThat(item.expiresAtMillis()).isPositive();
      assertThat(scan(cluster, "n1"))
          .containsExactlyInAnyOrder("visits", "large1", "large2", "large3", "large4");
      await(client(cluster, "n1").flushAll(Expiry.NOW));
      assertThat(scan(cluster, "n1")).isEmpty();
    }
  }

  /** Else a downed member's port would stay, answer only errors, and keep its successor out. */
  @Test
  @Tag("slow")
  void theMemcachedPortClosesWithItsNode() throws IOException {
    try (TroupeCluster cluster = cluster(1).start();
        MemcachedPort port = MemcachedPort.bind(cluster.system("n1"), 0);
        Socket client = new Socket(InetAddress.getLoopbackAddress(), port.port())) {
      client.setSoTimeout(60_000);
      client.getOutputStream().write(bytes("verbosity 1\r\n"));
      assertThat(client.getInputStream().readNBytes(4)).isEqualTo(bytes("OK\r\n"));
      cluster.crash("n1");
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  @Tag("slow")
  void aCounterStaysExactWhileTheManagersNodeDiesAndANodeWithoutAVoteTakesOver() {
    try (TroupeCluster cluster = cluster(3).workers(1).start()) {
      Craq craq = client(cluster, "w1");
      CraqAdmin admin = cluster.on("w1", CraqNode::get).admin();
      byte[] large = new byte[Item.MAX_BYTES];
      IntStream.range(0, 16).forEach(key -> await(craq.set(Key.of("large" + key), large)));
      await(craq.set(KEY, bytes("0")));
      countUntil(craq, admin, status -> status.settled() && status.nodes().size() == 4);

      String dead = cluster.mastersNode();
      cluster.crash(dead);
      countUntil(craq, admin, status -> status.chainsOn(dead) == 0);
      await(admin.drain(dead));
      countUntil(craq, admin, CraqStatus::settled);

      assertThat(await(admin.status()).chainsOn("w1")).isEqualTo(8);
      assertThat(await(craq.get(Key.of("large7"))).orElseThrow().value()).hasSize(Item.MAX_BYTES);
      assertThat(scan(cluster, "w1")).hasSize(17);
    }
  }

  private static boolean isReadAtOnce(Craq craq) {
    CompletionStage<Optional<Item>> read = craq.get(KEY);
    boolean done = read.toCompletableFuture().isDone();
    return await(read).isPresent() && done;
  }

  private static void countUntil(Craq craq, CraqAdmin admin, Predicate<CraqStatus> wanted) {
    long count = await(craq.increment(KEY, 0)).number();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
    do {
      assertThat(await(craq.increment(KEY, 1)).number()).isEqualTo(++count);
      assertThat(end - System.nanoTime()).as("time left").isPositive();
    } while (!wanted.test(await(admin.status())));
  }

  private static List<String> scan(TroupeCluster cluster, String node) {
    CraqAdmin admin = cluster.on(node, CraqNode::get).admin();
    List<String> keys = new ArrayList<>();
    for (int chain = 0; chain < 8; chain++) {
      Optional<Key> after = Optional.empty();
      do {
        Page page = await(admin.scan(chain, after));
        page.entries().forEach(entry -> keys.add(entry.key().toString()));
        after = page.next();
      } while (after.isPresent());
    }
    return keys;
  }

  private static TroupeCluster cluster(int voters) {
    return TroupeCluster.ofVoters(voters).config(SETTINGS).with(CraqNode::get);
  }

  private static Craq client(TroupeCluster cluster, String node) {
    return cluster.on(node, CraqNode::get).client();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
