package dev.troupe.gfs.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkStoreTest {
  private static final long HANDLE = 0xabcL;
  private static final String NAME = "0000000000000abc";

  @TempDir Path folder;
  private FailingFiles files;
  private ChunkStore store;

  @BeforeEach
  void open() throws IOException {
    files = new FailingFiles(FolderFiles.of(folder, 16));
    store = new ChunkStore(files, true);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static Piece piece(int seed, int count) {
    byte[] bytes = new byte[count];
    new Random(seed).nextBytes(bytes);
    return Piece.of(bytes, Checksums.ofBlocks(bytes, count));
  }

  private static byte[] join(Piece... pieces) {
    byte[] all = new byte[Arrays.stream(pieces).mapToInt(Piece::count).sum()];
    int at = 0;
    for (Piece piece : pieces) {
      System.arraycopy(piece.bytes(), 0, all, at, piece.count());
      at += piece.count();
    }
    return all;
  }

  /** The replica as a new process finds it. */
  private StoredReplica again() throws IOException {
    files.close();
    List<StoredReplica> found = store.open();
    assertThat(found).hasSize(1);
    return found.get(0);
  }

  private Path data() {
    return folder.resolve(NAME + FileNames.DATA);
  }

  private Path log() {
    return folder.resolve(NAME + FileNames.LOG);
  }

  private void flip(Path file, int at) throws IOException {
    files.close();
    byte[] bytes = Files.readAllBytes(file);
    bytes[at] ^= 4;
    Files.write(file, bytes);
  }

  @Test
  void whatWasAppendedIsReadAgain() throws IOException {
    StoredReplica replica = store.create(HANDLE, 3);
    Piece[] pieces = {
      piece(1, 10),
      piece(2, GfsLimits.BLOCK - 10),
      piece(3, 200_000),
      piece(4, 1),
      Piece.zeros(99_999)
    };
    byte[] all = join(pieces);
    replica.append(List.of(pieces[0]));
    replica.append(List.of(pieces[1], pieces[2]));
    replica.append(List.of(pieces[3], pieces[4]));
    for (StoredReplica found : new StoredReplica[] {replica, again()}) {
      assertThat(found.version()).isEqualTo(3);
      assertThat(found.read(0, GfsLimits.PIECE).bytes()).isEqualTo(all);
      assertThat(found.read(70_000, 1_000).bytes())
          .isEqualTo(Arrays.copyOfRange(all, 70_000, 71_000));
      assertThat(found.read(all.length, 10).bytes()).isEmpty();
      assertThat(found.read(5, 0))
          .extracting(StoredReplica.Found::length)
          .isEqualTo((long) all.length);
    }
  }

  /** A crash leaves some of the last append's bytes, or all of them and some of the records. */
  @Test
  void tornTailsAreCutOffWhereverTheyTear() throws IOException {
    store = new ChunkStore(files, false); // Quick; what is torn is made by hand.
    StoredReplica replica = store.create(HANDLE, 1);
    Piece first = piece(1, 70_000);
    replica.append(List.of(first));
    byte[] oldData = Files.readAllBytes(data());
    byte[] oldLog = Files.readAllBytes(log());
    Piece second = piece(2, 200_000);
    replica.append(List.of(second));
    byte[] newData = Files.readAllBytes(data());
    byte[] newLog = Files.readAllBytes(log());
    for (int end = oldData.length; end < newData.length; end += 9_999) {
      checkTorn(Arrays.copyOf(newData, end), oldLog, first, second);
    }
    for (int end = oldLog.length; end <= newLog.length; end++) {
      checkTorn(newData, Arrays.copyOf(newLog, end), first, second);
      // A file can have got its length before its bytes.
      byte[] zeros = Arrays.copyOf(newLog, newLog.length);
      Arrays.fill(zeros, end - end % ReplicaLog.RECORD, newLog.length, (byte) 0);
      checkTorn(newData, zeros, first, second);
    }
  }

  private void checkTorn(byte[] data, byte[] log, Piece first, Piece second) throws IOException {
    files.close();
    Files.write(data(), data);
    Files.write(log(), log);
    StoredReplica found = again();
    assertThat(found.damage()).isNull();
    int length = (int) found.length();
    byte[] both = join(first, second);
    assertThat(length).isBetween(first.count(), both.length);
    Piece third = piece(3, 50);
    found.append(List.of(third));
    StoredReplica last = again();
    assertThat(last.damage()).isNull();
    assertThat(last.read(0, GfsLimits.PIECE).bytes())
        .isEqualTo(join(Piece.of(Arrays.copyOf(both, length), new int[0]), third));
  }

  @Test
  void aFlippedBitInTheLogIsNoticedWhereverItIs() throws IOException {
    StoredReplica replica = store.create(HANDLE, 1);
    replica.append(List.of(piece(1, 200_000)));
    replica.takeVersion(2);
    int length = (int) Files.size(log());
    for (int at = 0; at < length; at++) {
      flip(log(), at);
      assertThat(again().damage()).as("byte %s", at).isNotNull();
      flip(log(), at);
    }
    assertThat(again().damage()).isNull();
  }

  @Test
  void aFlippedBitInTheDataSpoilsItsBlockAlone_5_2() throws IOException {
    StoredReplica replica = store.create(HANDLE, 1);
    Piece piece = piece(1, 200_000);
    replica.append(List.of(piece));
    flip(data(), GfsLimits.BLOCK + 5);
    StoredReplica found = again();
    assertThat(found.read(0, GfsLimits.BLOCK).bytes())
        .isEqualTo(Arrays.copyOf(piece.bytes(), GfsLimits.BLOCK));
    assertThatThrownBy(() -> found.read(GfsLimits.BLOCK - 1, 2))
        .isInstanceOf(DamagedException.class);
    assertThat(found.damage()).isNotNull();
    assertThatThrownBy(() -> found.append(List.of(piece))).isInstanceOf(DamagedException.class);
  }

  @Test
  void filesThatWereCutOrDeletedAreNoticed() throws IOException {
    StoredReplica replica = store.create(HANDLE, 1);
    replica.append(List.of(piece(1, 200_000)));
    byte[] data = Files.readAllBytes(data());
    Files.write(data(), Arrays.copyOf(data, 199_999));
    assertThatThrownBy(() -> replica.append(List.of(piece(2, 1))))
        .isInstanceOf(DamagedException.class);
    assertThat(again().damage()).isNotNull();
    Files.delete(data());
    assertThatThrownBy(() -> again().read(0, 10)).isInstanceOf(DamagedException.class);
    assertThat(again().damage()).isNotNull();
    Files.write(data(), data);
    assertThat(again().damage()).isNull();
    Files.delete(log());
    assertThat(again().damage()).isNotNull();
    store.delete(again());
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aLogThatTellsOfTooLittleIsNoticed() throws IOException {
    StoredReplica replica = store.create(HANDLE, 1);
    byte[] empty = Files.readAllBytes(log());
    for (int i = 0; i < ChunkStore.BATCH / GfsLimits.PIECE + 1; i++) {
      replica.append(List.of(Piece.zeros(GfsLimits.PIECE)));
    }
    files.close();
    Files.write(log(), empty);
    assertThat(again().damage()).isNotNull();
  }

  @Test
  void afterAFailureTheReplicaIsWhatItWasAndGoesOn() throws IOException {
    StoredReplica replica = store.create(HANDLE, 1);
    Piece first = piece(1, 100_000);
    replica.append(List.of(first));
    Piece second = piece(2, 100_000);
    for (int change = 0; change < 4; change++) {
      files.failIn = change;
      assertThatThrownBy(() -> replica.append(List.of(second))).isInstanceOf(IOException.class);
      assertThat(replica.read(0, GfsLimits.PIECE).bytes()).isEqualTo(first.bytes());
    }
    files.failIn = 1;
    assertThatThrownBy(() -> replica.append(List.of(second))).hasMessage("as it was told");
    replica.append(List.of(second));
    assertThat(again().read(0, GfsLimits.PIECE).bytes()).isEqualTo(join(first, second));
  }

  @Test
  void whatWasCutOffStaysAway() throws IOException {
    StoredReplica replica = store.create(HANDLE, 1);
    Piece first = piece(1, 150_000);
    Piece second = piece(2, 40_000);
    replica.append(List.of(first));
    replica.takeVersion(2);
    assertThat(replica.grownInVersion()).isFalse();
    for (int length : new int[] {140_000, 2 * GfsLimits.BLOCK, 100}) {
      replica.cut(length);
      assertThat(again().length()).isEqualTo(length);
    }
    // A crash can have brought back what was cut off, however long that was.
    files.close();
    Files.write(data(), Arrays.copyOf(Files.readAllBytes(data()), ChunkStore.BATCH + 101));
    StoredReplica next = again();
    assertThat(next.damage()).isNull();
    next.append(List.of(second));
    StoredReplica found = again();
    assertThat(found.grownInVersion()).isTrue();
    assertThat(found.read(0, GfsLimits.PIECE).bytes())
        .isEqualTo(join(Piece.of(Arrays.copyOf(first.bytes(), 100), new int[0]), second));
  }

  @Test
  void aCopyTakesThePlaceOfAnOldReplicaWhenItIsWhole_4_3() throws IOException {
    store.create(HANDLE, 1).append(List.of(piece(1, 10)));
    StoredReplica copy = store.beginCopy(HANDLE);
    Piece piece = piece(2, 100);
    copy.append(List.of(piece));
    assertThat(again().version()).isEqualTo(1);
    StoredReplica next = store.beginCopy(HANDLE);
    next.append(List.of(piece));
    store.adopt(next, 5);
    StoredReplica found = again();
    assertThat(found.version()).isEqualTo(5);
    assertThat(found.grownInVersion()).isFalse();
    assertThat(found.holds(0, piece.bytes())).isTrue();
  }

  @Test
  void bytesThatDoNotFitTheirChecksumsAreRefusedWhereTheyMustBeLookedAt() throws IOException {
    StoredReplica replica = store.create(HANDLE, 1);
    replica.append(List.of(piece(1, 10)));
    Piece piece = piece(2, GfsLimits.BLOCK);
    piece.bytes()[100] ^= 1;
    assertThatThrownBy(() -> replica.append(List.of(piece))).isInstanceOf(IOException.class);
    assertThat(replica.length()).isEqualTo(10);
  }

  @Test
  void aReplicaWhoseMakingWasCutShortIsNone() throws IOException {
    store.create(HANDLE, 1);
    byte[] log = Files.readAllBytes(log());
    files.close();
    for (int length = 0; length < log.length; length++) {
      Files.write(data(), new byte[0]);
      Files.write(log(), Arrays.copyOf(log, length));
      assertThat(store.open()).isEmpty();
    }
  }

  @Test
  void manySmallAppendsDoNotMakeALongLog() throws IOException {
    ChunkStore quick = new ChunkStore(files, false);
    StoredReplica replica = quick.create(HANDLE, 1);
    replica.append(List.of(piece(1, 100)));
    replica.takeVersion(2);
    Piece small = piece(2, 2);
    for (int i = 0; i < 20_000; i++) {
      replica.append(List.of(small));
    }
    assertThat(Files.size(log())).isLessThan(100_000);
    StoredReplica found = again();
    assertThat(found.version()).isEqualTo(2);
    assertThat(found.grownInVersion()).isTrue();
    assertThat(found.length()).isEqualTo(40_100);
    assertThat(found.holds(40_098, small.bytes())).isTrue();
  }

  @Test
  void filesThatAreCutBehindTheBackAreNoticedByLookingAtThem() throws IOException {
    StoredReplica replica = store.create(HANDLE, 1);
    replica.append(List.of(piece(1, 1_000)));
    replica.inspect();
    assertThat(replica.damage()).isNull();
    Files.delete(data());
    replica.inspect();
    assertThat(replica.damage()).isNotNull();
  }
}
