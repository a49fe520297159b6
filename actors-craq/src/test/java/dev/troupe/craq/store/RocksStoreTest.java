package dev.troupe.craq.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.store.Store.Durability;
import dev.troupe.craq.store.Store.Row;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The promises of {@link Store}, on which the simulation's store is modelled. */
class RocksStoreTest {
  private static final CraqSettings SETTINGS =
      CraqSettings.of(
          ConfigFactory.parseString("troupe.craq.kept-free = 16 MiB")
              .withFallback(ConfigFactory.load()));

  @TempDir Path folder;

  @Test
  void anOpeningKeepsWhatWasFlushedOrLoggedAndNothingElse() {
    Store store = RocksStore.open(folder, SETTINGS);
    store.write(List.of(row(1), row(2), row(3)), Durability.UNLOGGED);
    store.flush();
    store.write(List.of(row(4)), Durability.UNLOGGED);
    store.clear(new byte[] {2}, new byte[] {3}, Durability.LOGGED);
    store.write(List.of(row(5)), Durability.UNLOGGED);
    store.write(List.of(row(6), new Row(new byte[] {1}, null)), Durability.SYNCED);
    assertThat(keys(store)).containsExactly(3, 4, 5, 6);
    store.close();

    Store again = RocksStore.open(folder, SETTINGS);
    assertThat(keys(again)).containsExactly(3, 6);
    again.close();
  }

  @Test
  void aSecondOpenerAndAReaderAfterTheCloseGetAnError() {
    Store store = RocksStore.open(folder, SETTINGS);
    assertThatThrownBy(() -> RocksStore.open(folder, SETTINGS))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining(folder.toString());
    store.close();

    assertThatThrownBy(() -> store.get(new byte[1])).hasMessageContaining("closed");
  }

  @Test
  void aDamagedLogIsRefusedAndATornOneLosesOnlyItsLastWrite() throws IOException {
    Store store = RocksStore.open(folder, SETTINGS);
    for (int key = 1; key <= 3; key++) {
      store.write(List.of(row(key)), key < 3 ? Durability.SYNCED : Durability.LOGGED);
    }
    store.close();
    Path log;
    try (Stream<Path> files = Files.list(folder)) {
      log = files.filter(file -> file.toString().endsWith(".log")).findAny().orElseThrow();
    }
    byte[] whole = Files.readAllBytes(log);
    byte[] damaged = whole.clone();
    damaged[whole.length / 2] ^= 1;

    Files.write(log, damaged);
    assertThatThrownBy(() -> RocksStore.open(folder, SETTINGS)).hasMessageContaining("checksum");

    Files.write(log, Arrays.copyOf(whole, whole.length - 1));
    Store again = RocksStore.open(folder, SETTINGS);
    assertThat(keys(again)).containsExactly(1, 2);
    again.close();
  }

  @Test
  void deletedRowsKeepTheirRoomUntilACompaction() {
    Store store = RocksStore.open(folder, SETTINGS);
    byte[] value = new byte[4 << 20];
    new Random(1).nextBytes(value);
    store.write(List.of(row(1), new Row(new byte[] {2}, value), row(3)), Durability.UNLOGGED);
    store.flush();
    store.write(List.of(new Row(new byte[] {2}, null)), Durability.UNLOGGED);
    assertThat(bytesOfTables()).isGreaterThan(value.length);

    store.compact();

    assertThat(keys(store)).containsExactly(1, 3);
    store.close();
    assertThat(bytesOfTables()).isLessThan(value.length / 10);
  }

  private long bytesOfTables() {
    File[] tables = folder.toFile().listFiles((parent, name) -> name.endsWith(".sst"));
    return Arrays.stream(tables).mapToLong(File::length).sum();
  }

  private static Row row(int key) {
    return new Row(new byte[] {(byte) key}, new byte[1]);
  }

  private static List<Integer> keys(Store store) {
    List<Integer> keys = new ArrayList<>();
    store.scan(new byte[1], new byte[] {9}, (key, value) -> keys.add((int) key[0]));
    return keys;
  }
}
