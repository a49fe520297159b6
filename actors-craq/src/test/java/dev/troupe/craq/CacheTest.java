package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.testing.Await;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A real node that evicts, and the size of its files. */
@Tag("slow")
@Timeout(180)
@Tag("cluster")
class CacheTest {
  private static final int CAP = 8 << 20;
  private static final int ITEMS = 1000;
  private static final String SETTINGS =
      "troupe { craq.evict = on, craq.write-buffer-bytes = 2 MiB, disk.max-bytes.craq = 8 MiB }";

  @Test
  void takesFourTimesItsCapAndAFlushGivesTheRoomBack() {
    try (TroupeCluster cluster =
        TroupeCluster.ofVoters(1).config(SETTINGS).with(CraqNode::get).start()) {
      Craq craq = cluster.on("n1", CraqNode::get).client();
      DiskAccount files =
          DiskBudget.of(cluster.system("n1")).accounts().stream()
              .filter(account -> account.system().equals(CraqNode.ROLE))
              .findAny()
              .orElseThrow();
      for (int i = 0; i < ITEMS; i++) {
        byte[] value = new byte[4 * CAP / ITEMS];
        new Random(i).nextBytes(value);
        assertThat(craq.set(Key.of("k" + i), value).toCompletableFuture().join().isDone()).isTrue();
      }

      awaitBelow(files, CAP);
      assertThat(kept(craq, 0, ITEMS)).isGreaterThan(ITEMS / 8);
      assertThat(kept(craq, 0, ITEMS / 4)).isZero();
      assertThat(kept(craq, ITEMS - 40, ITEMS)).isEqualTo(40);

      craq.flushAll(Expiry.NOW).toCompletableFuture().join();
      awaitBelow(files, CAP / 16);
    }
  }

  private static long kept(Craq craq, int from, int to) {
    return IntStream.range(from, to)
        .filter(i -> craq.get(Key.of("k" + i)).toCompletableFuture().join().isPresent())
        .count();
  }

  private static void awaitBelow(DiskAccount files, long bytes) {
    Callable<Long> used =
        () -> {
          files.recount();
          return files.usedBytes();
        };
    Await.value("at most " + bytes + " bytes", Await.LIMIT, used, now -> now <= bytes);
  }
}
