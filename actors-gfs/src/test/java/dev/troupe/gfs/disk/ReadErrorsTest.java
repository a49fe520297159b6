package dev.troupe.gfs.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which errors of a running chunkserver's disk count against a replica. */
class ReadErrorsTest {
  private static final String DATA = "0000000000000001.chunk";
  private static final String LOG = "0000000000000001.sums";
  private static final byte[] BYTES = {1, 2, 3};
  private static final List<Piece> PIECE = List.of(Piece.of(BYTES, Checksums.ofBlocks(BYTES, 3)));

  /** As a German machine says it: no rule may need the English text. */
  private static final String EIO = "Eingabe-/Ausgabefehler";

  @TempDir Path dir;
  private FailingFiles files;
  private ChunkStore store;
  private StoredReplica replica;

  @BeforeEach
  void write() throws IOException {
    files = new FailingFiles(FolderFiles.of(dir.resolve("gfs"), 16));
    store = new ChunkStore(files, false);
    replica = store.create(1, 1);
    replica.append(PIECE);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void assertDamagedBy(String file, ThrowingCallable work) {
    files.unreadable.put(file, new IOException(EIO));
    assertThatThrownBy(work).isInstanceOf(DamagedException.class);
    assertThat(replica.damage()).contains(file, EIO);
  }

  @Test
  void aReadFindsABadSector() {
    assertDamagedBy(DATA, () -> replica.read(0, 3));
  }

  @ParameterizedTest
  @ValueSource(strings = {DATA, LOG})
  void theCheckBeforeANewVersionFindsIt(String file) {
    assertDamagedBy(file, replica::verifyAll);
  }

  @ParameterizedTest
  @ValueSource(strings = {DATA, LOG})
  void anAppendFindsIt(String file) {
    assertDamagedBy(file, () -> replica.append(PIECE));
  }

  @Test
  void aNewVersionFindsIt() {
    assertDamagedBy(LOG, () -> replica.takeVersion(2));
  }

  @Test
  void aCutFindsIt() {
    assertDamagedBy(DATA, () -> replica.cut(2));
  }

  @Test
  void theSweepFindsAFileWhoseLengthCannotBeRead() throws IOException {
    Path file = dir.resolve("gfs").resolve(DATA);
    Files.delete(file);
    Files.createSymbolicLink(file, file);
    replica.inspect();
    assertThat(replica.damage()).contains(DATA + " cannot be read");
  }

  static Stream<IOException> excuses() {
    return Stream.of(
        new FileSystemException(LOG, null, "Too many open files"),
        new FileSystemException(LOG, null, "Too many open files in system"),
        new FileSystemException(LOG, null, "Read-only file system"),
        new IOException("Cannot allocate memory"),
        new IOException("No space left on device"),
        new InterruptedIOException(),
        new ClosedChannelException());
  }

  @ParameterizedTest
  @MethodSource("excuses")
  void whatSaysNothingAboutTheReplicaIsNoDamage(IOException error) throws IOException {
    files.unreadable.put(DATA, error);
    files.unreadable.put(LOG, error);
    assertThatThrownBy(() -> replica.read(0, 3)).isSameAs(error);
    assertThatThrownBy(() -> replica.append(PIECE)).isSameAs(error);
    assertThatThrownBy(replica::verifyAll).isSameAs(error);
    assertThatThrownBy(store::open).isSameAs(error);
    files.unreadable.clear();
    assertGood(replica);
  }

  private static void assertGood(StoredReplica good) throws IOException {
    assertThat(good.damage()).isNull();
    good.append(PIECE);
    assertThat(good.read(0, 10).bytes()).containsExactly(1, 2, 3, 1, 2, 3);
  }

  @Test
  void anInterruptIsNoDamage() throws IOException {
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> replica.read(0, 3)).isInstanceOf(ClosedByInterruptException.class);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertGood(replica);
  }

  @Test
  void aFolderThatIsAwayIsNoDamage() throws IOException {
    files.close();
    Files.move(dir.resolve("gfs"), dir.resolve("away"));
    assertThatThrownBy(store::checkFolder).hasMessageContaining("gfs");
    assertThatThrownBy(replica::inspect).isNotInstanceOf(DamagedException.class);
    assertThatThrownBy(() -> replica.read(0, 3)).isNotInstanceOf(DamagedException.class);
    Files.move(dir.resolve("away"), dir.resolve("gfs"));
    assertGood(replica);
  }

  @Test
  void aReplicaIsGoodWhenAllOfItCanBeReadAgain() throws IOException {
    assertDamagedBy(DATA, () -> replica.read(0, 3));
    assertThatThrownBy(() -> store.readAgain(replica)).isInstanceOf(DamagedException.class);
    files.unreadable.clear();
    assertGood(store.readAgain(replica));
  }

  @Test
  void wrongBytesBehindTheErrorStayDamage() throws IOException {
    assertDamagedBy(DATA, () -> replica.read(0, 3));
    files.unreadable.clear();
    Files.write(dir.resolve("gfs").resolve(DATA), new byte[3]);
    assertThatThrownBy(() -> store.readAgain(replica)).isInstanceOf(DamagedException.class);
    assertThat(replica.damage()).contains("is not what was written");
    assertThat(replica.isUnreadable()).isFalse();
  }

  @Test
  void anEmptyReplicaWithAnUnreadableLogIsNotTakenForHalfMade() throws IOException {
    replica.cut(0);
    files.unreadable.put(LOG, new IOException(EIO));
    StoredReplica found = store.open().get(0);
    assertThat(found.isUnreadable()).isTrue();
    files.unreadable.clear();
    assertThat(store.readAgain(found).version()).isEqualTo(1);
  }
}
