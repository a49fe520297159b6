package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.craq.Store.Durability;
import dev.troupe.craq.Store.Row;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The promises of {@link Store}, on which the simulation's store is modelled. */
class RocksStoreTest {
  private static final CraqSettings SETTINGS = CraqSettings.of(ConfigFactory.load());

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

  private static Row row(int key) {
    return new Row(new byte[] {(byte) key}, new byte[1]);
  }

  private static List<Integer> keys(Store store) {
    List<Integer> keys = new ArrayList<>();
    store.scan(new byte[1], new byte[] {9}, (key, value) -> keys.add((int) key[0]));
    return keys;
  }
}
