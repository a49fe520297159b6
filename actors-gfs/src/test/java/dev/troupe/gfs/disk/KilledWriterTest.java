package dev.troupe.gfs.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real process on real files, ended by kill -9 while it writes. */
@Tag("processes")
class KilledWriterTest {
  private static final int COUNT = 10_007;

  @TempDir Path folder;

  /** Appends the same bytes again and again, and says how long the replica is. */
  public static final class Writer {
    private Writer() {}

    /**
     * Never ends by itself.
     *
     * @param arguments the folder, and whether to sync
     */
    public static void main(String[] arguments) throws IOException {
      ChunkFiles files = FolderFiles.of(Path.of(arguments[0]), 16);
      ChunkStore store = new ChunkStore(files, Boolean.parseBoolean(arguments[1]));
      StoredReplica replica = store.create(1, 1);
      while (true) {
        replica.append(List.of(piece(), piece(), piece()));
        System.out.println("has " + replica.length());
      }
    }
  }

  private static Piece piece() {
    byte[] bytes = new byte[COUNT];
    new Random(1).nextBytes(bytes);
    return Piece.of(bytes, Checksums.ofBlocks(bytes, COUNT));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whatWasAppendedIsThereAfterKill9(boolean sync) throws Exception {
    Path data = folder.resolve("data");
    long acknowledged;
    try (JavaProcess writer =
        JavaProcess.of(Writer.class)
            .args(data.toString(), String.valueOf(sync))
            .in(folder, "writer")
            .start()) {
      writer.awaitLine("has 15", Duration.ofSeconds(60));
      writer.kill9();
      acknowledged =
          writer.lines().stream()
              .filter(line -> line.matches("has \\d+"))
              .mapToLong(line -> Long.parseLong(line.substring(4)))
              .max()
              .orElseThrow();
    }
    try (ChunkStore store = new ChunkStore(FolderFiles.of(data, 16), sync)) {
      StoredReplica found = store.open().get(0);
      assertThat(found.damage()).isNull();
      assertThat(found.length()).isGreaterThanOrEqualTo(acknowledged);
      byte[] expected = piece().bytes();
      for (long at = 0; at + COUNT <= found.length(); at += COUNT) {
        assertThat(found.read(at, COUNT).bytes()).isEqualTo(expected);
      }
    }
  }
}
