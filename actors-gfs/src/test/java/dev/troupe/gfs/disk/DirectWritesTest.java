package dev.troupe.gfs.disk;

import static dev.troupe.gfs.GfsLimits.BLOCK;
import static dev.troupe.gfs.GfsLimits.PIECE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("processes")
class DirectWritesTest {
  private final Random random = new Random(1);

  @TempDir Path folder;

  private byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  @Test
  void directAndCachedAppendsAndCutsMix() throws IOException {
    try (FolderFiles files = FolderFiles.of(folder, 16)) {
      files.create("f");
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      for (int count : new int[] {PIECE, 100, BLOCK - 100, BLOCK, 5, PIECE}) {
        byte[] more = bytes(count);
        files.appendDirectly("f", all.size(), more, count);
        all.write(more);
        assertThat(files.read("f", 0, 4 * PIECE)).isEqualTo(all.toByteArray());
      }
      files.truncate("f", BLOCK);
      byte[] expected = Arrays.copyOf(all.toByteArray(), BLOCK + PIECE);
      Arrays.fill(expected, BLOCK, expected.length, (byte) 0);
      files.appendDirectly("f", BLOCK, new byte[PIECE], PIECE);
      assertThat(files.read("f", 0, 4 * PIECE)).isEqualTo(expected);
    }
  }

  @Test
  void aNameThatGetsAnotherFileIsOpenedAnew() throws IOException {
    try (FolderFiles files = FolderFiles.of(folder, 16)) {
      files.create("f");
      files.appendDirectly("f", 0, bytes(BLOCK), BLOCK);
      files.create("copy");
      files.rename("copy", "f");
      byte[] second = bytes(BLOCK);
      files.appendDirectly("f", 0, second, BLOCK);
      assertThat(folder.resolve("f")).hasBinaryContent(second);

      assertThatThrownBy(() -> files.appendDirectly("f", 0, second, BLOCK))
          .isInstanceOf(DamagedException.class);
      Files.delete(folder.resolve("f"));
      assertThatThrownBy(() -> files.appendDirectly("f", BLOCK, second, BLOCK))
          .isInstanceOf(DamagedException.class);
    }
  }

  /** Appends more than its process may. */
  static final class LimitedWriter {
    private LimitedWriter() {}

    public static void main(String[] args) throws IOException {
      try (ChunkStore store =
          new ChunkStore(FolderFiles.of(Path.of(args[0]), 16), true, JournalLimits.OFF, true)) {
        StoredReplica replica = store.create(1, 1);
        assertThatThrownBy(() -> replica.append(List.of(Piece.zeros(PIECE))))
            .hasMessage("File too large");
        replica.append(List.of(Piece.zeros(10)));
      }
    }
  }

  /** A limit on the size of files cuts a write short as a full disk does, and needs no mount. */
  @Test
  @Tag("slow")
  void aWriteThatEndsWithinABlockFailsWithItsCauseAndIsUndone() throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(
            "sh",
            "-c",
            "ulimit -f 129 && LC_ALL=C exec \"$@\"",
            "sh",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            LimitedWriter.class.getName(),
            folder.toString());
    Process writer = command.redirectErrorStream(true).start();
    String output = new String(writer.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(writer.waitFor()).as(output).isZero();
    assertThat(folder.resolve(FileNames.data(1))).hasSize(10);
  }

  @Test
  void aFileSystemWithoutThemIsWrittenThroughTheCache() throws IOException {
    Files.createFile(folder.resolve("f"));
    // This device refuses O_DIRECT, as some file systems do.
    Files.createSymbolicLink(folder.resolve("null"), Path.of("/dev/null"));
    try (FolderFiles files = FolderFiles.of(folder, 16)) {
      files.appendDirectly("null", 0, bytes(BLOCK), BLOCK);
      byte[] bytes = bytes(BLOCK);
      files.appendDirectly("f", 0, bytes, BLOCK);
      assertThat(folder.resolve("f")).hasBinaryContent(bytes);
    }
  }
}
