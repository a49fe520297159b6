package dev.troupe.frangipani.petal.store;

import static dev.troupe.frangipani.petal.store.Folders.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.FolderStore;
import dev.troupe.frangipani.petal.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BadSectorTest {
  @TempDir Path folder;

  /** Block n is in slot n. */
  private final List<Version> written = new ArrayList<>(versions(1, 4, Blocks.SIZE));

  private LongPredicate failsInSlot = slot -> false;

  private static List<Version> versions(long first, long last, int length) {
    return LongStream.rangeClosed(first, last).mapToObj(i -> version(i, i, length)).toList();
  }

  @BeforeEach
  void fill() throws IOException {
    try (FolderStore store = open()) {
      store.write(written);
    }
  }

  private FolderStore open() throws IOException {
    return FolderStore.open(folder, this::read);
  }

  private int read(FileChannel file, ByteBuffer into, long offset) throws IOException {
    if (failsInSlot.test(offset / Blocks.SIZE)) {
      throw new IOException("Eingabe-/Ausgabefehler");
    }
    return file.read(into, offset);
  }

  private static List<Long> damaged(FolderStore store) throws IOException {
    return Folders.blocks(store).entrySet().stream()
        .filter(block -> block.getValue() == null)
        .map(block -> block.getKey())
        .toList();
  }

  @Test
  void aBadSlotCostsOneBlockAndNeverGetsAnother() throws IOException {
    failsInSlot = slot -> slot == 2;
    try (FolderStore store = open()) {
      assertThat(damaged(store)).containsExactly(2L);
      store.write(List.of(written.get(1)));
      store.write(versions(5, 6, Blocks.SIZE));
    }
    try (FolderStore store = open()) {
      store.write(versions(7, 8, Blocks.SIZE));
      assertThat(Folders.blocks(store)).isEqualTo(Folders.blocks(versions(1, 8, Blocks.SIZE)));
    }
  }

  @Test
  void aBadSectorUnderTheLabelCostsNoBlock() throws IOException {
    failsInSlot = slot -> slot <= 1;
    try (FolderStore store = open()) {
      assertThat(damaged(store)).containsExactly(1L);
    }
  }

  @Test
  void theLastCopyIsServedWhenItsSectorAnswersAgain() throws IOException {
    try (FolderStore store = open()) {
      failsInSlot = slot -> slot == 4;
      assertThat(damaged(store)).containsExactly(4L);
      failsInSlot = slot -> false;
      assertThat(damaged(store)).isEmpty();
    }
  }

  @Test
  void anErrorThatDoesNotComeAgainIsNoDamage() throws IOException {
    try (FolderStore store = open()) {
      AtomicInteger reads = new AtomicInteger();
      failsInSlot = slot -> reads.incrementAndGet() == 1;
      assertThat(damaged(store)).isEmpty();
    }
  }

  @Test
  void anErrorOfTheWholeFileOrOfTheThreadFailsTheStore() throws IOException {
    try (FolderStore store = open()) {
      failsInSlot = slot -> true;
      assertThatThrownBy(() -> store.read(written.get(0))).hasMessageContaining("blocks cannot be");
      failsInSlot = slot -> false;
      Thread.currentThread().interrupt();
      try {
        assertThatThrownBy(() -> store.read(written.get(0))).hasMessageContaining("Interrupt");
      } finally {
        Thread.interrupted();
      }
    }
    try (FolderStore store = open()) {
      assertThat(damaged(store)).isEmpty();
    }
  }

  /** Else the server would join, fail at its first read, and do so again every few seconds. */
  @Test
  void aFileOfSlotsThatFailsAsAWholeIsRefusedAtTheStart() throws IOException {
    Map<Path, ByteBuffer> found = Folders.content(folder);
    failsInSlot = slot -> true;
    assertThatThrownBy(() -> open().close())
        .hasMessageContainingAll("blocks cannot be read", "Eingabe-/Ausgabefehler");
    assertThat(Folders.content(folder).equals(found)).as("the folder is untouched").isTrue();
    failsInSlot = slot -> slot == 4;
    try (FolderStore store = open()) {
      assertThat(damaged(store)).containsExactly(4L);
    }
  }

  /** A short block lies in a table of RocksDB. */
  private void damageATable() throws IOException {
    written.addAll(versions(5, 24, 8000));
    try (FolderStore store = open()) {
      store.write(versions(5, 24, 8000));
    }
    open().close();
    Path table = Folders.inMap(folder, ".sst");
    byte[] bytes = Files.readAllBytes(table);
    bytes[bytes.length / 2] ^= 1;
    Files.write(table, bytes);
  }

  @Test
  void damageInATableCostsItsShortBlock() throws IOException {
    damageATable();
    try (FolderStore store = open()) {
      List<Long> damaged = damaged(store);
      assertThat(damaged).hasSize(1);
      store.write(List.of(written.get(damaged.get(0).intValue() - 1)));
      assertThat(Folders.blocks(store)).isEqualTo(Folders.blocks(written));
    }
  }

  /** Each opening adds a table, and the fourth begins a compaction. */
  @Test
  void aTableThatStopsACompactionEndsInARefusalThatLasts() throws IOException {
    damageATable();
    long deadline = System.nanoTime() + 60_000_000_000L;
    assertThatThrownBy(
            () -> {
              while (System.nanoTime() < deadline) {
                try (FolderStore store = open()) {
                  for (int i = 0; i < 20; i++) {
                    store.write(versions(5, 24, 10));
                  }
                }
              }
            })
        .hasMessageContaining(".sst");
    for (int start = 0; start < 3; start++) {
      assertThatThrownBy(this::open).hasMessageContainingAll(".sst", "Nothing in the folder");
    }
  }
}
