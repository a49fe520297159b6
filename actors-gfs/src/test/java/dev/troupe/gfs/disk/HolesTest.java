package dev.troupe.gfs.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Zeroes pages of a chunkserver's real files, in its last write and in confirmed ones. */
class HolesTest {
  private static final int PAGE = 4096;
  private static final int SIZE = 20_000;

  @TempDir Path folder;
  private ChunkStore store;
  private Path segment;

  @BeforeEach
  void open() throws IOException {
    JournalLimits limits = new JournalLimits(8 << 20, GfsLimits.BLOCK, Duration.ofHours(1));
    store = new ChunkStore(FolderFiles.of(folder, 16), true, limits);
    segment = folder.resolve(FileNames.of(1) + FileNames.SEGMENT);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static byte[] content(long seed) {
    byte[] bytes = new byte[SIZE];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private static StoredReplica append(StoredReplica replica, long seed) throws IOException {
    replica.append(List.of(Piece.of(content(seed), Checksums.ofBlocks(content(seed), SIZE))));
    return replica;
  }

  private StoredReplica put(long handle) throws IOException {
    return append(store.create(handle, 1), handle);
  }

  /** Only the journal was synced. */
  private void putThreeAndLosePower() throws IOException {
    for (long handle = 1; handle <= 3; handle++) {
      put(handle);
      Files.delete(folder.resolve(FileNames.data(handle)));
      Files.delete(folder.resolve(FileNames.log(handle)));
    }
  }

  private static byte[] zero(Path file, long from, long count) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    Arrays.fill(bytes, (int) from, (int) (from + count), (byte) 0);
    Files.write(file, bytes);
    return bytes;
  }

  private List<StoredReplica> restart() throws IOException {
    store.close();
    return store.open();
  }

  private Path aside(long number) {
    return folder.resolve(FileNames.of(number) + ".damaged");
  }

  private static void assertWhole(StoredReplica replica) throws IOException {
    assertThat(replica.read(0, 2 * SIZE).bytes()).isEqualTo(content(replica.handle()));
  }

  @Test
  void aZeroedPageInTheLastEntryCostsNoEarlierChunk() throws IOException {
    putThreeAndLosePower();
    byte[] torn = zero(segment, 12 * PAGE, PAGE);

    List<StoredReplica> found = restart();

    assertThat(found).extracting(StoredReplica::isTorn).containsExactly(false, false, true);
    assertWhole(found.get(0));
    assertWhole(found.get(1));
    assertThat(aside(1))
        .hasBinaryContent(Arrays.copyOfRange(torn, (int) Files.size(segment), torn.length));
    append(found.get(2), 3);
    assertThat(restart()).noneMatch(StoredReplica::isTorn).allSatisfy(HolesTest::assertWhole);
  }

  @Test
  void aZeroedPageInAConfirmedEntryIsDamageAndTheOthersAreReplayed() throws IOException {
    putThreeAndLosePower();
    byte[] damaged = zero(segment, 7 * PAGE, PAGE);

    List<StoredReplica> found = restart();

    assertThat(found).hasSize(3).allMatch(StoredReplica::isTorn);
    assertWhole(found.get(0));
    assertWhole(found.get(2));
    assertThat(aside(1)).hasBinaryContent(damaged);
  }

  @Test
  void aZeroedEndOfAnEarlierSegmentIsDamage() throws IOException {
    putThreeAndLosePower();
    restart();
    put(4);
    Files.delete(folder.resolve(FileNames.log(3)));
    zero(segment, 12 * PAGE, Files.size(segment) - 12 * PAGE);

    assertThat(restart()).hasSize(4).allMatch(StoredReplica::isTorn);
  }

  @Test
  void aLostReleaseDoesNotUndoACut() throws IOException {
    StoredReplica replica = put(1);
    long release = Files.size(segment);
    replica.cut(10);
    byte[] damaged = zero(segment, release, Files.size(segment) - release);

    assertThat(restart().get(0).length()).isEqualTo(10);
    assertThat(folder.resolve(FileNames.data(1))).hasSize(10);
    assertThat(aside(1)).hasBinaryContent(damaged);
  }

  @Test
  void aLostReleaseDoesNotUndoAReplacement() throws IOException {
    append(store.create(1, 1), 77);
    long release = Files.size(segment);
    store.adopt(append(store.beginCopy(1), 1), 2);
    zero(segment, release, 8);

    assertWhole(restart().get(0));
  }

  @Test
  void onlyTheNewestDamagedFilesAreKept() throws IOException {
    for (long handle = 1; handle <= 10; handle++) {
      put(handle);
      zero(segment, 0, 8);
      restart();
    }
    assertThat(FileNames.numbers(store.files.list(), ".damaged"))
        .containsExactly(3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
  }

  /** Without a journal; 64 records reach into the log's third sector. */
  private StoredReplica appendManyBlocks() throws IOException {
    store = new ChunkStore(store.files, true);
    StoredReplica replica = put(1);
    Piece piece = Piece.zeros(GfsLimits.PIECE);
    replica.append(List.of(piece, piece, piece, piece));
    return replica;
  }

  @Test
  void aHoleInTheRecordsOfTheLastAppendLeavesTheReplicaTorn() throws IOException {
    appendManyBlocks();
    Path log = folder.resolve(FileNames.log(1));
    byte[] whole = Files.readAllBytes(log);
    int[] bounds = {ReplicaLog.HEADER + 2 * ReplicaLog.RECORD, 512, 1024, whole.length};
    for (int lost = 1; lost < 8; lost++) {
      Files.write(log, whole);
      for (int sector = 0; sector < 3; sector++) {
        if ((lost & (1 << sector)) != 0) {
          zero(log, bounds[sector], bounds[sector + 1] - bounds[sector]);
        }
      }
      StoredReplica found = restart().get(0);
      assertThat(found.damage()).isNull();
      assertThat(found.isTorn()).isTrue();
      assertThat(found.holds(0, content(1))).isTrue();
    }
  }

  @Test
  void aHoleInRecordsThatAnotherAppendFollowsIsDamage() throws IOException {
    append(appendManyBlocks(), 2);
    zero(folder.resolve(FileNames.log(1)), 512, 512);

    assertThat(restart().get(0).damage()).contains("a record at 512");
  }
}
