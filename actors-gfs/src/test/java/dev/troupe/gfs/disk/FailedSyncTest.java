package dev.troupe.gfs.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** As on Linux, a failed sync leaves its bytes in the cache, and no later one writes them. */
class FailedSyncTest {
  private static final String EIO = "Input/output error";
  private static final byte[] BYTES = {1, 2, 3};
  private static final List<Piece> SMALL = List.of(Piece.of(BYTES, Checksums.ofBlocks(BYTES, 3)));

  @TempDir Path folder;
  private final BitSet dirty = new BitSet();
  private final BitSet onlyCached = new BitSet();
  private String file;
  private boolean failing;
  private ChunkStore store;

  @AfterEach
  void close() {
    store.close();
  }

  private StoredReplica replica(String failingEnding, boolean sync) throws IOException {
    file = FileNames.of(1) + failingEnding;
    JournalLimits limits = new JournalLimits(1 << 20, 100, Duration.ZERO);
    store = new ChunkStore(watched(FolderFiles.of(folder, 16)), sync, limits);
    StoredReplica replica = store.create(1, 1);
    replica.append(SMALL);
    return replica;
  }

  private ChunkFiles watched(ChunkFiles files) {
    return (ChunkFiles)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ChunkFiles.class},
            (proxy, method, arguments) -> {
              if (arguments != null && arguments[0].equals(file)) {
                track(method.getName(), arguments);
              }
              try {
                return method.invoke(files, arguments);
              } catch (InvocationTargetException failed) {
                throw failed.getCause();
              }
            });
  }

  private void track(String method, Object[] arguments) throws IOException {
    if (method.equals("append") || method.equals("overwrite")) {
      int at = ((Long) arguments[1]).intValue();
      dirty.set(at, at + ((byte[]) arguments[2]).length);
      onlyCached.or(dirty);
    } else if (method.equals("sync")) {
      if (failing) {
        dirty.clear();
        throw new IOException(EIO);
      }
      onlyCached.andNot(dirty);
      dirty.clear();
    }
  }

  private void failSyncOf(ThrowingCallable work) {
    failing = true;
    assertThatThrownBy(work).hasMessageContaining(EIO);
    failing = false;
  }

  private void dropCache() throws IOException {
    byte[] bytes = Files.readAllBytes(folder.resolve(file));
    onlyCached.stream().filter(at -> at < bytes.length).forEach(at -> bytes[at] = 0);
    Files.write(folder.resolve(file), bytes);
  }

  private void assertDurableWithoutJournal(byte[] expected) throws IOException {
    store.checkpoint(0);
    assertThat(store.journalBytes()).isZero();
    dropCache();
    StoredReplica found = store.open().get(0);
    assertThat(found.damage()).isNull();
    assertThat(found.read(0, 10).bytes()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {FileNames.DATA, FileNames.LOG})
  void aCheckpointTakesFromTheJournalWhatTheCacheHasDropped(String ending) throws IOException {
    replica(ending, true);
    failSyncOf(() -> store.checkpoint(0));
    failSyncOf(() -> store.checkpoint(0));
    dropCache();
    assertDurableWithoutJournal(BYTES);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aVersionThatIsTriedAgainHasItsData(boolean sync) throws IOException {
    StoredReplica replica = replica(FileNames.DATA, sync);
    failSyncOf(() -> replica.takeVersion(2));
    replica.takeVersion(2);
    assertDurableWithoutJournal(BYTES);
  }

  @Test
  void aFailedLargeAppendDoesNotCostTheSmallOnesBeforeIt() throws IOException {
    StoredReplica replica = replica(FileNames.DATA, true);
    failSyncOf(() -> replica.append(List.of(Piece.zeros(1_000))));
    assertDurableWithoutJournal(BYTES);
  }

  @Test
  void voidEntriesAreNotWrittenAgain() throws IOException {
    StoredReplica replica = replica(FileNames.DATA, true);
    replica.cut(1);
    replica.append(List.of(Piece.zeros(1_000)));
    failSyncOf(() -> store.checkpoint(0));
    assertDurableWithoutJournal(new byte[] {1, 0, 0, 0, 0, 0, 0, 0, 0, 0});
  }

  @Test
  void aStartDoesNotTrustTheCache() throws IOException {
    replica(FileNames.DATA, true);
    failSyncOf(() -> store.checkpoint(0));
    store.open();
    assertDurableWithoutJournal(BYTES);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theEntriesOnWhichAStartBuildsAreDurable(boolean firstStartFails) throws IOException {
    StoredReplica replica = replica(FileNames.SEGMENT, true);
    failSyncOf(() -> replica.takeVersion(2));
    if (firstStartFails) {
      failSyncOf(store::open);
    }
    store.open().get(0).cut(1);
    dropCache();
    assertThat(onlyCached.isEmpty()).isTrue();
    assertThat(store.open().get(0).length()).isEqualTo(1);
  }
}
