package dev.troupe.frangipani.petal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.FolderStore;
import dev.troupe.frangipani.petal.UnusedFolder;
import dev.troupe.frangipani.petal.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnusedFolderTest {
  private static final Version BLOCK = new Version(BlockKey.of(7, 0), 1, 3, new byte[] {1, 2, 3});

  @TempDir Path folder;

  @Test
  void staysTheSameDiskUntilAndAfterItsFirstWrite() throws IOException {
    long disk = disk();
    assertThat(folder.toFile().list()).containsExactly(UnusedFolder.FILE);
    try (BlockStore store = FolderStore.openAtFirstUse(folder)) {
      assertThat(store.free()).isPositive();
      store.write(List.of(BLOCK));
    }
    try (BlockStore store = FolderStore.openAtFirstUse(folder)) {
      assertThat(store.disk()).isEqualTo(disk);
      assertThat(store.read(BLOCK)).isEqualTo(BLOCK.bytes());
    }
  }

  /**
   * A failure of power there hits all servers at once, and the map would wait for them for ever.
   */
  @Test
  void aCrashWhileTheStoreIsMadeKeepsTheDisk() throws IOException {
    long disk = disk();
    Files.createDirectory(folder.resolve(PhysicalMap.NAME));
    assertThat(disk()).isEqualTo(disk);
  }

  @Test
  void aFolderThatHasLostItsStoreIsAnotherDisk() throws IOException {
    long disk = disk();
    try (BlockStore store = FolderStore.openAtFirstUse(folder)) {
      store.write(List.of(BLOCK));
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        if (!file.equals(folder) && !file.endsWith(UnusedFolder.FILE)) {
          Files.delete(file);
        }
      }
    }
    assertThat(disk()).isNotEqualTo(disk);
  }

  @Test
  void aFolderThatIsEmptiedUnderItsServerTakesNoWrite() throws IOException {
    try (BlockStore store = FolderStore.openAtFirstUse(folder)) {
      Files.delete(folder.resolve(UnusedFolder.FILE));
      assertThatThrownBy(() -> store.write(List.of(BLOCK))).hasMessageContaining("was emptied");
    }
  }

  private long disk() throws IOException {
    try (BlockStore store = FolderStore.openAtFirstUse(folder)) {
      return store.disk();
    }
  }
}
