package dev.troupe.journal.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.CompactionJobInfo;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

/** The journal's tables beside another RocksDB of the same process. */
@Timeout(120)
class SharedThreadsTest {
  /** RocksDB stops writes at 36 files that wait for a compaction. */
  private static final int FLUSHES = 40;

  @TempDir Path folder;

  private static final class LongCompaction extends AbstractEventListener {
    final CompletableFuture<Void> begun = new CompletableFuture<>();
    final CompletableFuture<Void> mayEnd = new CompletableFuture<>();

    LongCompaction() {
      super(EnabledEventCallback.ON_COMPACTION_BEGIN);
    }

    @Override
    public void onCompactionBegin(RocksDB database, CompactionJobInfo job) {
      begun.complete(null);
      mayEnd.join();
    }
  }

  @Test
  void theTablesTakeWritesWhileAStoreCompacts() throws Exception {
    NativeLibrary.load(folder);
    try (LongCompaction compaction = new LongCompaction();
        Options options =
            new Options()
                .setCreateIfMissing(true)
                .setLevel0FileNumCompactionTrigger(1)
                .setListeners(List.of(compaction));
        FlushOptions flush = new FlushOptions();
        RocksDB store = RocksDB.open(options, folder.resolve("store").toString())) {
      try {
        store.put(new byte[1], new byte[1]);
        store.flush(flush);
        compaction.begun.get();
        fillTables(Files.createDirectory(folder.resolve("tables")));
      } finally {
        compaction.mayEnd.complete(null);
      }
    }
  }

  private static void fillTables(Path path) {
    Duration limit = Duration.ofSeconds(30);
    Tables tables = Tables.open(path, 1 << 20, 1L << 40, new Tables.Limits(limit, limit), true);
    try {
      for (int frame = 1; frame <= FLUSHES; frame++) {
        tables.apply(List.of(), frame);
        tables.flush();
      }
      assertEquals(FLUSHES, tables.applied());
    } finally {
      tables.close();
    }
  }
}
