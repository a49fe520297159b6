package dev.troupe.gfs.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the journal saves, on real files. The simulation's tests show what survives a crash. */
@Timeout(60)
class JournalTest {
  private static final long AGE = 1_000;
  private static final JournalLimits LIMITS =
      new JournalLimits(1 << 20, GfsLimits.BLOCK, Duration.ofNanos(AGE));
  private static final List<Piece> SMALL = List.of(Piece.zeros(1_000));

  @TempDir Path folder;
  private final List<String> synced = new CopyOnWriteArrayList<>();
  private final List<String> read = new CopyOnWriteArrayList<>();
  private final Semaphore syncs = new Semaphore(Integer.MAX_VALUE);
  private ChunkStore store;

  @BeforeEach
  void open() throws IOException {
    store = new ChunkStore(watched(FolderFiles.of(folder, 16)), true, LIMITS);
    store.open();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private ChunkFiles watched(ChunkFiles files) {
    return (ChunkFiles)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ChunkFiles.class},
            (proxy, method, arguments) -> {
              if (method.getName().startsWith("sync")) {
                synced.add(arguments == null ? "folder" : (String) arguments[0]);
                syncs.acquire();
              } else if (method.getName().equals("read")) {
                read.add((String) arguments[0]);
              }
              try {
                return method.invoke(files, arguments);
              } catch (InvocationTargetException failed) {
                throw failed.getCause();
              }
            });
  }

  @Test
  void aSmallChunkSyncsTheJournalTwiceAndItsOwnFilesAtTheCheckpoint() throws IOException {
    store.create(1, 1);
    synced.clear();

    store.create(2, 1).append(SMALL);
    store.checkpoint(0);
    store.checkpoint(AGE / 2);
    assertThat(synced).hasSize(2).allMatch(file -> file.endsWith(FileNames.SEGMENT));

    store.checkpoint(2 * AGE);
    assertThat(synced).contains(FileNames.data(2), FileNames.log(2));
    assertThat(store.journalBytes()).isZero();
    assertThat(folder.toFile().list()).hasSize(4);
  }

  @Test
  void changesThatArriveDuringASyncShareTheNext() throws Exception {
    store.create(100, 1);
    synced.clear();
    syncs.drainPermits();
    List<FutureTask<StoredReplica>> made = new ArrayList<>();
    for (long handle = 1; handle <= 8; handle++) {
      long own = handle;
      made.add(new FutureTask<>(() -> store.create(own, 1)));
      Thread thread = new Thread(made.get(made.size() - 1));
      thread.start();
      Await.until(() -> thread.getState() == Thread.State.WAITING);
    }

    syncs.release(100);

    for (Future<StoredReplica> one : made) {
      assertThat(one.get().version()).isEqualTo(1);
    }
    assertThat(synced).hasSize(2);
  }

  @Test
  void aFullJournalGrowsNoFurther() throws IOException {
    StoredReplica replica = store.create(1, 1);
    for (int i = 0; i < 24; i++) {
      replica.append(List.of(Piece.zeros(GfsLimits.BLOCK)));
    }
    assertThat(store.journalBytes()).isLessThan(LIMITS.bytes() + 2 * GfsLimits.BLOCK);

    store.checkpoint(0);
    assertThat(store.journalBytes()).isLessThanOrEqualTo(LIMITS.bytes() / 2);
  }

  @Test
  void writersAndCheckpointsRunAtOnceAndAReplayChangesNothing() throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<?>> writers = new ArrayList<>();
      for (long handle = 1; handle <= 4; handle++) {
        writers.add(threads.submit(writer(handle)));
      }
      for (long nanos = 0; !writers.stream().allMatch(Future::isDone); nanos += AGE) {
        store.checkpoint(nanos);
      }
      for (Future<?> writer : writers) {
        writer.get();
      }
    } finally {
      threads.shutdownNow();
    }
    store.close();
    assertThat(store.open())
        .hasSize(4)
        .allSatisfy(found -> assertThat(found.holds(0, new byte[40_000])).isTrue())
        .noneMatch(found -> found.isTorn() || found.version() != 5);
  }

  private Callable<StoredReplica> writer(long handle) {
    return () -> {
      StoredReplica replica = store.create(handle, 1);
      for (int i = 1; i <= 40; i++) {
        replica.append(SMALL);
        if (i % 10 == 5) {
          replica.takeVersion(replica.version() + 1);
        }
      }
      return replica;
    };
  }

  @Test
  void checksumsAreReadWhenTheyAreFirstNeeded() throws IOException {
    store.create(1, 1).append(List.of(Piece.zeros(GfsLimits.PIECE)));
    StoredReplica found = store.open().get(0);
    read.clear();

    found.read(0, 10);
    found.read(GfsLimits.BLOCK, 10);

    assertThat(read).containsExactly(FileNames.log(1), FileNames.data(1), FileNames.data(1));
  }

  @Test
  void aScrubCursorThatIsCutOrChangedIsNone() throws IOException {
    ScrubCursor cursor = new ScrubCursor(3, 1_700_000_000_000L, 77);
    cursor.write(store);
    assertThat(ScrubCursor.read(store)).contains(cursor);
    Path file = folder.resolve("scrub");
    byte[] bytes = Files.readAllBytes(file);
    for (int at = 0; at < bytes.length; at++) {
      byte[] changed = bytes.clone();
      changed[at] ^= 1;
      Files.write(file, changed);
      assertThat(ScrubCursor.read(store)).isEmpty();
      Files.write(file, new byte[at]);
      assertThat(ScrubCursor.read(store)).isEmpty();
    }
  }
}
