package dev.troupe.gfs.disk;

import static dev.troupe.gfs.GfsLimits.BLOCK;
import static dev.troupe.gfs.GfsLimits.PIECE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.net.FileBytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Reads that the reader verifies, from a real folder. */
class UnverifiedTest {
  private final Random random = new Random(1);
  private final byte[] bytes = new byte[PIECE - 1_000];

  @TempDir Path folder;
  private ChunkStore store;
  private StoredReplica replica;

  @BeforeEach
  void write() throws IOException {
    store = new ChunkStore(FolderFiles.of(folder, 16), false);
    replica = store.create(7, 1);
    append(bytes);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void append(byte[] more) throws IOException {
    random.nextBytes(more);
    replica.append(List.of(Piece.of(more, Checksums.ofBlocks(more, more.length))));
  }

  private static byte[] sent(Unverified part) throws IOException {
    try (FileBytes inFile = part.inFile()) {
      if (inFile == null) {
        return part.bytes();
      }
      ByteArrayOutputStream socket = new ByteArrayOutputStream();
      while (socket.size() < inFile.count()) {
        inFile.transferTo(socket.size(), Channels.newChannel(socket));
      }
      assertThat(inFile.read()).isEqualTo(socket.toByteArray());
      return socket.toByteArray();
    }
  }

  @Test
  void anyRangeFitsItsSumsAndNoOtherBytesDo() throws IOException {
    for (int i = 0; i < 50; i++) {
      int offset = random.nextInt(14) * BLOCK + random.nextInt(2) * random.nextInt(BLOCK);
      int max = random.nextInt(2, 16) * BLOCK + random.nextInt(2) * random.nextInt(BLOCK);
      Unverified part = replica.readUnverified(offset, max);
      byte[] got = sent(part);
      assertThat(got)
          .isEqualTo(Arrays.copyOfRange(bytes, offset, Math.min(bytes.length, offset + max)));
      assertThat(fit(offset, got, part.sums())).isTrue();
      for (int other : new int[] {0, BLOCK - offset % BLOCK, got.length - 1, got.length + 1}) {
        assertThat(fit(offset, Arrays.copyOf(got, other), part.sums())).isFalse();
      }
      got[random.nextInt(got.length)] ^= 1;
      assertThat(fit(offset, got, part.sums())).isFalse();
    }
    assertThat(replica.readUnverified(1, BLOCK)).isNull();
    assertThat(replica.readUnverified(bytes.length, BLOCK)).isNull();
  }

  @Test
  void aBadBlockFailsAtTheReaderOrHereIfItIsAskedForInPart() throws IOException {
    try (var file = new RandomAccessFile(folder.resolve(FileNames.data(7)).toFile(), "rw")) {
      file.write(~bytes[0]);
    }
    Unverified part = replica.readUnverified(0, PIECE);
    assertThat(fit(0, sent(part), part.sums())).isFalse();
    assertThatThrownBy(() -> replica.readUnverified(5, PIECE)).isInstanceOf(DamagedException.class);
    assertThat(replica.readUnverified(BLOCK, PIECE)).as("of a damaged replica").isNull();
  }

  @Test
  void aLocalReaderGetsOnlyAGoodReplicaThatIsLongEnough() throws IOException {
    assertThat(replica.forLocalReader(bytes.length + 1)).isNull();
    LocalReplica local = replica.forLocalReader(bytes.length);
    append(new byte[500]);
    assertThat(local.read(0, new byte[bytes.length])).isEqualTo(bytes);

    try (var file = new RandomAccessFile(folder.resolve(FileNames.data(7)).toFile(), "rw")) {
      file.write(~bytes[0]);
    }
    assertThatThrownBy(() -> local.read(5, new byte[BLOCK])).isInstanceOf(DamagedException.class);
    assertThatThrownBy(() -> replica.read(0, 1)).isInstanceOf(DamagedException.class);
    assertThat(replica.forLocalReader(1)).isNull();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void bytesThatWaitForTheSocketSurviveAnAppendAndADeletion() throws IOException {
    Unverified part = replica.readUnverified(0, PIECE);
    assertThat(part.inFile()).isNotNull();
    append(new byte[500]);
    store.delete(replica);
    assertThat(sent(part)).isEqualTo(bytes);
    assertThat(fit(0, bytes, part.sums())).isTrue();
    store.checkFolder();
    assertThat(((CachedBytes) part.inFile()).file().isOpen()).isFalse();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void bytesThatAreCutOrReplacedMeanwhileDoNotPass() throws IOException {
    Unverified cut = replica.readUnverified(0, PIECE);
    Unverified replaced = replica.readUnverified(0, PIECE);
    replica.cut(bytes.length - 10);
    assertThatThrownBy(() -> sent(cut)).hasMessage("the file was cut");
    append(new byte[10]);
    assertThat(fit(0, sent(replaced), replaced.sums())).isFalse();
    assertThat(replica.damage()).isNull();
  }

  private static boolean fit(long offset, byte[] bytes, int[] sums) {
    return Unverified.fit(offset, ByteBuffer.wrap(bytes), sums);
  }
}
