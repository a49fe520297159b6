package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.store.SpaceTest;
import dev.troupe.journal.stream.Streams;
import dev.troupe.testing.Await;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableStateTest extends StateStoreContract {
  private static final int WRITERS = 16;

  private TestNode shared;

  @BeforeAll
  void start(@TempDir Path dir) {
    shared = new TestNode(dir, Disk.real(), SERIALIZERS);
  }

  @AfterAll
  void stop() {
    shared.close();
  }

  @Override
  protected ActorSystem one() {
    return shared.system;
  }

  @Override
  protected ActorSystem other() {
    return shared.system;
  }

  private static <T> T await(CompletionStage<T> stage) {
    return TestStores.await(stage.toCompletableFuture());
  }

  /** Each fifth revision is a delete. */
  private static Optional<Object> stateAt(long revision) {
    byte[] noise = new byte[5_000];
    new Random(revision).nextBytes(noise);
    return revision % 5 == 0 ? Optional.empty() : Optional.of(noise);
  }

  /** Writes one revision after the other, until one fails or the latch is open. */
  private static void keepWriting(
      TestNode node,
      String id,
      long revision,
      Map<String, Long> acknowledged,
      CountDownLatch left) {
    var store = storeOf(node.system);
    stateAt(revision)
        .map(state -> store.upsertObject(id, revision, state, ""))
        .orElseGet(() -> store.deleteObject(id, revision))
        .thenRun(
            () -> {
              acknowledged.put(id, revision);
              left.countDown();
              if (left.getCount() > 0) {
                keepWriting(node, id, revision + 1, acknowledged, left);
              }
            });
  }

  /** Checks what the writers find, and returns when they have written so much. */
  private static void write(TestNode node, Map<String, Long> acknowledged, int writes)
      throws InterruptedException {
    CountDownLatch left = new CountDownLatch(writes);
    for (int i = 0; i < WRITERS; i++) {
      String id = "w" + i;
      GetObjectResult<Object> found = await(storeOf(node.system).getObject(id));
      long min = acknowledged.getOrDefault(id, 0L);
      assertThat(found.revision()).isBetween(min, min + 1);
      assertThat((byte[]) found.value().orElse(null))
          .isEqualTo(stateAt(found.revision()).orElse(null));
      acknowledged.put(id, found.revision());
      keepWriting(node, id, found.revision() + 1, acknowledged, left);
    }
    assertThat(left.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  @Tag("slow")
  void theLastAcknowledgedStateOrTheNextOutlivesThePower(@TempDir Path dir) throws Exception {
    Random random = new Random(Long.getLong("power.seed", 5));
    Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    for (int round = 0; round < 5; round++) {
      PowerLossDisk disk = new PowerLossDisk(random.nextLong());
      try (TestNode node = new TestNode(dir, disk, "")) {
        write(node, acknowledged, 200 + random.nextInt(400));
        disk.fail();
        node.crash();
      }
    }
  }

  @Test
  @Tag("slow")
  void manyUpdatesLeaveTheDiskAsSmallAsTheirLatestStates(@TempDir Path dir) throws Exception {
    try (TestNode node = new TestNode(dir, Disk.real(), "troupe.journal.reclaim-bytes = 1 MiB")) {
      write(node, new ConcurrentHashMap<>(), 6_000); // 24 MB
      Await.until("the space is given back", () -> SpaceTest.bytesIn(dir) < 10 << 20);
      assertThat(TroupeJournal.get(node.system).store().page(Streams.state("w0"), 1, 9999, 9))
          .satisfies(page -> assertThat(page.deleted()).isGreaterThanOrEqualTo(page.highest() - 1));
    }
  }

  @Test
  void aFullDiskRefusesAStateAndTakesADelete(@TempDir Path dir) throws Exception {
    FaultyDisk disk = new FaultyDisk();
    try (TestNode node = new TestNode(dir, disk, "")) {
      var store = storeOf(node.system);
      await(store.upsertObject("a", 1, "kept", ""));
      await(store.upsertObject("b", 1, "to be deleted", ""));
      disk.usable = 0;
      Await.until("the journal has noticed", () -> isFull(node));
      assertThatThrownBy(() -> await(store.upsertObject("a", 2, "refused", "")))
          .isInstanceOf(JournalFullException.class);
      await(store.deleteObject("b", 2));
      assertThat(await(store.getObject("a")).value()).contains("kept");
      assertThat(await(store.getObject("b"))).isEqualTo(new GetObjectResult<>(Optional.empty(), 2));
    }
  }

  private static boolean isFull(TestNode node) {
    try {
      new Note(node.system, "filler").write("x".repeat(100_000));
      return false;
    } catch (RuntimeException e) {
      assertThat(e).hasRootCauseInstanceOf(JournalFullException.class);
      return true;
    }
  }

  @Test
  void aWriteGivesUpOnADiskThatHangs(@TempDir Path dir) {
    FaultyDisk disk = new FaultyDisk();
    try (TestNode node = new TestNode(dir, disk, "troupe.state-store.call-timeout = 50 ms")) {
      disk.holdSyncs = new CountDownLatch(1);
      assertThatThrownBy(() -> await(storeOf(node.system).upsertObject("a", 1, "late", "")))
          .isInstanceOf(JournalUnavailableException.class)
          .hasMessageContaining("call-timeout");
      disk.holdSyncs.countDown();
    }
  }
}
