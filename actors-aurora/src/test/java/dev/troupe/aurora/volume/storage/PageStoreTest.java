package dev.troupe.aurora.volume.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.aurora.volume.Epoch;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.StoredPage;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeKryo;
import dev.troupe.aurora.volume.VolumeSettings;
import dev.troupe.aurora.volume.storage.PageStore.Checkpoint;
import dev.troupe.aurora.volume.storage.PageStore.Scan;
import dev.troupe.kryo.KryoCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On the real RocksDB. */
class PageStoreTest {
  private static final VolumeSettings SETTINGS = VolumeSettings.of(ConfigFactory.load());

  @TempDir Path folder;
  private Store disk;

  @AfterEach
  void close() {
    disk.close();
  }

  private PageStore open() {
    if (disk != null) {
      disk.close();
    }
    disk = new RocksStore(folder, SETTINGS);
    return new PageStore(disk, KryoCodec.of(new VolumeKryo()));
  }

  private static StoredPage page(long number, long lsn) {
    byte[] image = new byte[Volume.PAGE_BYTES];
    new Random(number).nextBytes(image);
    return StoredPage.of(number, lsn, image);
  }

  @Test
  void aScanGivesWhatHasChangedInPiecesAndADeletionSparesTheNeighbours() {
    PageStore store = open();
    for (long segment = 1; segment <= 3; segment++) {
      for (long number = 0; number < 10; number++) {
        store.write(segment, page(number, number));
      }
      store.save(segment, new Checkpoint(0, 9, Epoch.NONE, Point.ZERO, 1));
    }
    store.delete(2);
    store = open();

    Scan first = store.scan(1, 0, 5, 2 * Volume.PAGE_BYTES);
    Scan rest = store.scan(1, first.next(), 5, 1 << 20);

    assertThat(first.pages()).map(StoredPage::page).containsExactly(6L, 7L);
    assertThat(rest.pages()).map(StoredPage::page).containsExactly(8L, 9L);
    assertThat(rest.next()).isEqualTo(Scan.END);
    assertThat(store.checkpoints()).containsOnlyKeys(1L, 3L);
    assertThat(store.scan(2, 0, -1, 1 << 20).pages()).isEmpty();
  }

  @Test
  void aBitThatRotsInAFileShowsAsADamagedPageWhichCanBeWrittenAgain() throws IOException {
    PageStore store = open();
    for (long number = 0; number < 100; number++) {
      store.write(1, page(number, 1));
    }
    open(); // writes the log into a table
    disk.close();
    try (Stream<Path> files = Files.list(folder)) {
      Path table = files.filter(file -> file.toString().endsWith(".sst")).findAny().orElseThrow();
      byte[] bytes = Files.readAllBytes(table);
      bytes[bytes.length / 2] ^= 1;
      Files.write(table, bytes);
    }
    PageStore rotten = open();

    long[] damaged =
        LongStream.range(0, 100).filter(at -> !rotten.read(1, at).isIntact()).toArray();
    assertThat(damaged).hasSize(1);
    rotten.write(1, page(damaged[0], 1));
    assertThat(rotten.read(1, damaged[0]).isIntact()).isTrue();
  }

  @Test
  void aPageUnderAnotherNumberIsDamaged() {
    PageStore store = open();

    store.write(1, new StoredPage(4, page(3, 1).bytes()));

    assertThat(store.read(1, 4).isIntact()).isFalse();
  }
}
