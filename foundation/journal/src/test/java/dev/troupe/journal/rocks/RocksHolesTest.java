package dev.troupe.journal.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.DamagedJournalException;
import dev.troupe.journal.Holes;
import dev.troupe.journal.TestStores;
import dev.troupe.journal.store.EventStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rocksdb.FlushOptions;

/** Zeroes sectors of RocksDB's own logs, as Aurora, CRAQ and the journal's tables have them. */
@Tag("slow")
class RocksHolesTest {
  @TempDir Path dir;
  private final List<Integer> written = new ArrayList<>();
  private Random random = new Random(1);

  private final class Rows extends RocksRows implements AutoCloseable {
    Rows() {
      super(dir, 1 << 20, 16 << 20, 0, usual -> usual.setAvoidFlushDuringShutdown(true));
    }

    void put(int count) {
      for (int i = 0; i < count; i++) {
        byte[] value = new byte[random.nextInt(random.nextBoolean() ? 300 : 40_000)];
        random.nextBytes(value);
        run(database -> database.put(logged, new byte[] {(byte) written.size()}, value));
        written.add(Arrays.hashCode(value));
      }
    }

    void putSynced(int count) {
      put(count);
      run(database -> database.syncWal());
      recordSync();
    }

    /** As RocksDB does by itself when a write buffer is full. */
    void flush() {
      try (FlushOptions options = new FlushOptions()) {
        run(database -> database.flush(options));
      }
    }
  }

  static LongStream seeds() {
    long first = Long.getLong("power.seed", 1);
    return LongStream.range(first, first + Long.getLong("power.seeds", 5));
  }

  private Path log() throws IOException {
    List<Path> logs = RocksRecovery.logs(dir);
    return logs.get(logs.size() - 1);
  }

  private Path manifest() throws IOException {
    return RocksRecovery.manifest(dir).orElseThrow();
  }

  private void assertOpensWithPrefix(int min) {
    List<Integer> found = new ArrayList<>();
    try (Rows rows = new Rows()) {
      rows.scan(new byte[] {0}, new byte[] {-1}, (key, value) -> found.add(Arrays.hashCode(value)));
    }
    assertThat(found).hasSizeGreaterThanOrEqualTo(min).isEqualTo(written.subList(0, found.size()));
    written.subList(found.size(), written.size()).clear();
  }

  private void assertRefused(Path file, long from) throws IOException {
    byte[] damaged = Holes.punch(file, from, Files.size(file), random);
    assertThatThrownBy(() -> new Rows().close())
        .hasMessageContaining(file.getFileName() + " is damaged");
    assertThat(file).hasBinaryContent(damaged);
  }

  private void tearUnsyncedWrites() throws IOException {
    long synced;
    try (Rows rows = new Rows()) {
      rows.putSynced(3);
      synced = Files.size(log());
      rows.put(6);
    }
    Holes.punch(log(), synced, Files.size(log()), random);
    assertOpensWithPrefix(written.size() - 6);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void holesInUnsyncedWritesAreCutOffAndThoseInSyncedOnesRefused(long seed) throws IOException {
    random = new Random(seed);
    tearUnsyncedWrites();
    assertThat(Holes.setAside(dir)).hasSize(1);
    try (Rows rows = new Rows()) {
      rows.putSynced(3);
    }
    assertRefused(log(), 0);
  }

  @Test
  void onlyTheNewestTailsAreKept() throws IOException {
    for (int i = 0; i < 6; i++) {
      tearUnsyncedWrites();
    }
    assertThat(Holes.setAside(dir)).hasSize(4).first().asString().contains("00000003-");
  }

  /** An earlier flush is complete, and the log of the torn one has a hole too. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aFlushThatWasTornLosesNoSyncedWrite(long seed) throws IOException {
    random = new Random(seed);
    long synced;
    Path log;
    byte[] records;
    try (Rows rows = new Rows()) {
      rows.putSynced(3);
      rows.flush();
      rows.put(3);
      synced = Files.size(manifest());
      log = log();
      records = Files.readAllBytes(log);
      rows.flush();
      rows.put(3);
    }
    Holes.punch(Files.write(log, records), 0, records.length, random);
    Holes.punch(manifest(), synced, Files.size(manifest()), random);

    assertOpensWithPrefix(3);
  }

  @Test
  void aHoleInTheRecordOfACompleteFlushIsRefused() throws IOException {
    long before;
    try (Rows rows = new Rows()) {
      rows.putSynced(3);
      before = Files.size(manifest());
      rows.flush();
    }
    assertRefused(manifest(), before);
  }

  @Test
  void aFolderOpensWithoutItsSyncedLengths() throws IOException {
    try (Rows rows = new Rows()) {
      rows.putSynced(3);
    }
    Files.delete(dir.resolve(SyncedLengths.NAME));
    assertOpensWithPrefix(3);
    Files.write(dir.resolve(SyncedLengths.NAME), new byte[512]);
    assertOpensWithPrefix(3);
  }

  private Path manifestOfAJournal() throws IOException {
    for (int incarnation = 1; incarnation <= 3; incarnation++) {
      try (EventStore store = TestStores.open(dir)) {
        TestStores.write(store, "a", incarnation, "x");
      }
    }
    return RocksRecovery.manifest(dir.resolve("tables")).orElseThrow();
  }

  @Test
  void theJournalOpensWithAHoleInTheLastWriteOfItsManifest() throws IOException {
    Path manifest = manifestOfAJournal();
    byte[] onlyAHeader = Arrays.copyOf(new byte[] {9, 9, 9, 9, 0, 4, 1}, 7 + 1024);
    Files.write(manifest, onlyAHeader, StandardOpenOption.APPEND);

    try (EventStore store = TestStores.open(dir)) {
      assertThat(TestStores.read(store, "a")).hasSize(3);
    }
    assertThat(Holes.setAside(manifest.getParent()).get(0)).hasBinaryContent(onlyAHeader);
  }

  @Test
  void theJournalRefusesAHoleInRecordsThatItNeeds() throws IOException {
    Path manifest = manifestOfAJournal();
    byte[] damaged = Holes.punch(manifest, 0, 1, random);

    assertThatThrownBy(() -> TestStores.open(dir).close())
        .isInstanceOf(DamagedJournalException.class);
    assertThat(manifest).hasBinaryContent(damaged);
    assertThat(Holes.setAside(manifest.getParent())).isEmpty();
  }
}
