package dev.troupe.journal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.DamagedJournalException;
import dev.troupe.journal.Disk;
import dev.troupe.journal.Holes;
import dev.troupe.journal.PowerLossDisk;
import dev.troupe.journal.TestStores;
import dev.troupe.journal.store.EventStore;
import dev.troupe.journal.stream.StoredEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The power fails while many write: what was not synced is gone or torn, sector by sector. This is
 * what would show an acknowledgement that left before its sync; killed processes do not. (The
 * tables' files do not lose anything here: RocksDB syncs them by itself.)
 */
class PowerLossTest {
  private static final int ROUNDS = Integer.getInteger("power.seeds", 25);
  private static final int WRITERS = 16;
  private static final long SEED = Long.getLong("power.seed", 5);

  @TempDir Path dir;
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

  @Test
  @Tag("slow")
  void whatWasAcknowledgedOutlivesThePower() throws Exception {
    Random random = new Random(SEED);
    for (int round = 0; round < ROUNDS; round++) {
      writeUntilThePowerFails(random);
      try (EventStore store = TestStores.open(dir)) {
        for (int i = 0; i < WRITERS; i++) {
          check(store, "w" + i, "seed " + SEED + ", round " + round);
        }
      }
    }
    assertThat(acknowledged.values().stream().mapToLong(Long::longValue).sum())
        .isGreaterThan(ROUNDS * WRITERS);
    assertThat(Holes.setAside(dir.resolve("wal"))).hasSizeBetween(1, 4);
  }

  @Test
  void aSnapshotWithHolesNeverTakesThePlaceOfTheOneBefore() throws IOException {
    Random random = new Random(SEED);
    SnapshotFolder found = new SnapshotFolder(Disk.real(), dir);
    for (int round = 0; round < ROUNDS; round++) {
      PowerLossDisk disk = new PowerLossDisk(random.nextLong());
      SnapshotFolder folder = new SnapshotFolder(disk, dir);
      Snapshot saved = snapshot(2L * round, random);
      Snapshot torn = snapshot(2L * round + 1, random);
      folder.save(saved);
      disk.failInNextSync();
      assertThatThrownBy(() -> folder.save(torn)).hasMessage("the power is off");

      SnapshotFolder.Entry latest = found.list("a").get(0);
      assertThat(found.load("a", latest).bytes()).isEqualTo(saved.bytes());
      found.dropUnfinished("a");
      Holes.punch(latest.file(), 0, saved.bytes().length, random);
      assertThatThrownBy(() -> found.load("a", latest)).isInstanceOf(DamagedJournalException.class);
    }
  }

  private static Snapshot snapshot(long sequence, Random random) {
    byte[] bytes = new byte[random.nextInt(100, 20_000)];
    random.nextBytes(bytes);
    return new Snapshot("a", sequence, 0, new byte[0], 1, "", bytes);
  }

  private void writeUntilThePowerFails(Random random) throws Exception {
    PowerLossDisk disk = new PowerLossDisk(random.nextLong());
    EventStore store = EventStore.open(TestStores.settings(dir), disk);
    CountDownLatch enough = new CountDownLatch(50 + random.nextInt(150));
    for (int i = 0; i < WRITERS; i++) {
      write(store, "w" + i, acknowledged.getOrDefault("w" + i, 0L) + 1, enough);
    }
    assertThat(enough.await(60, TimeUnit.SECONDS)).isTrue();
    disk.failInNextSync();
    assertThat(disk.failed.await(60, TimeUnit.SECONDS)).isTrue();
    store.abandon();
  }

  private void write(EventStore store, String id, long sequence, CountDownLatch enough) {
    String payload = id + "/" + sequence + "/" + "p".repeat((int) (sequence * 131 % 3000));
    store
        .write(List.of(TestStores.event(id, sequence, payload)))
        .thenRun(
            () -> {
              acknowledged.put(id, sequence);
              enough.countDown();
              write(store, id, sequence + 1, enough);
            });
  }

  private void check(EventStore store, String id, String where) {
    long highest = TestStores.await(store.highest(id));
    long least = acknowledged.getOrDefault(id, 0L);
    assertThat(highest).as(where + ", " + id).isBetween(least, least + 1);
    long expected = 1;
    for (StoredEvent event : store.read(id, 1, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE)) {
      assertThat(new String(event.bytes(), StandardCharsets.UTF_8))
          .as(where)
          .startsWith(id + "/" + expected + "/");
      expected++;
    }
    assertThat(expected).as(where + ", " + id).isEqualTo(highest + 1);
    acknowledged.put(id, highest);
  }
}
