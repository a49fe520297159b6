package dev.troupe.frangipani.petal.store;

import static dev.troupe.frangipani.petal.store.Folders.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.FolderStore;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.frangipani.petal.server.Replica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderStoreTest {
  @TempDir Path folder;

  @Test
  void itIsASortedMapAcrossRestarts() throws IOException {
    Random random = new Random(1);
    Map<BlockKey, Version> expected = new TreeMap<>();
    Set<Long> disks = new HashSet<>();
    for (int incarnation = 0; incarnation < 4; incarnation++) {
      try (FolderStore store = FolderStore.open(folder)) {
        disks.add(store.disk());
        for (int i = 0; i < 50; i++) {
          Version next =
              version(random.nextInt(20) * 7L, random.nextLong(), random.nextInt(40_000));
          boolean removes = i % 4 == 0;
          Version old = removes ? expected.remove(next.key()) : expected.put(next.key(), next);
          assertThat(store.write(List.of(removes ? Version.removal(next.key()) : next)))
              .isEqualTo(old == null ? List.of() : List.of(old.with(null)));
        }
        Replica replica = new Replica(store);
        assertThat(replica.load(replica.index(KeyRange.ALL)))
            .map(Version::bytes)
            .containsExactlyElementsOf(expected.values().stream().map(Version::bytes).toList());
      }
    }
    assertThat(disks).hasSize(1);
  }

  @Test
  void itRemembersTheEpochOfItsLastWriteUntilAnOlderMapIsAccepted() throws IOException {
    try (BlockStore store = FolderStore.openAtFirstUse(folder)) {
      store.enter(7);
      store.write(List.of(version(1, 1, Blocks.SIZE)));
    }
    assertThat(List.of(epochAtStart(), epochAtStart())).containsOnly(7L);
    Path accept = Files.createFile(folder.resolve(FolderStore.ACCEPT_OLDER_MAP));
    assertThat(List.of(epochAtStart(), epochAtStart())).containsOnly(0L);
    assertThat(accept).doesNotExist();
  }

  private long epochAtStart() throws IOException {
    try (BlockStore store = FolderStore.open(folder)) {
      return store.epoch();
    }
  }

  @Test
  void itNoticesDamageAndGivesRoomBack() throws IOException {
    List<Version> versions =
        LongStream.rangeClosed(1, 64).mapToObj(i -> version(i, i, Blocks.SIZE)).toList();
    try (FolderStore store = FolderStore.open(folder);
        FileChannel file = FileChannel.open(folder.resolve("blocks"), StandardOpenOption.WRITE)) {
      store.write(versions);
      file.write(ByteBuffer.allocate(4), Blocks.SIZE + 100);
      file.truncate(file.size() - 1);
      assertThat(new Replica(store).load(versions))
          .filteredOn(version -> version.bytes() == null)
          .map(Version::stamp)
          .containsExactly(1L, 64L);
      store.write(versions.stream().map(version -> Version.removal(version.key())).toList());
      assertThat(file.size()).isEqualTo(Blocks.SIZE + (1 << 20));
    }
  }

  @Test
  void blocksWithoutTheirMapAreNotTakenForAnEmptyDisk() throws IOException {
    Files.write(folder.resolve("blocks"), new byte[Blocks.SIZE]);
    assertThatThrownBy(() -> FolderStore.open(folder))
        .hasMessageContaining(folder.resolve("map").toString());
  }

  @Test
  void aMapWithoutItsBlocksIsNotTakenForAWholeCopy() throws IOException {
    try (FolderStore store = FolderStore.open(folder)) {
      store.write(List.of(version(1, 1, Blocks.SIZE)));
    }
    Files.delete(folder.resolve("blocks"));
    assertThatThrownBy(() -> FolderStore.open(folder)).hasMessageContaining("shorter");
  }
}
