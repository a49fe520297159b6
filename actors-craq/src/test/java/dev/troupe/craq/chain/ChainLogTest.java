package dev.troupe.craq.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.craq.CraqKryo;
import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.chain.Journal.Appended;
import dev.troupe.craq.protocol.SavedLog;
import dev.troupe.craq.protocol.Write;
import dev.troupe.craq.store.RocksStore;
import dev.troupe.craq.store.Rows;
import dev.troupe.craq.store.Store;
import dev.troupe.craq.store.Store.Durability;
import dev.troupe.kryo.KryoCodec;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A checkpoint may fall between an offer and its replacement, or behind both. */
class ChainLogTest {
  private final KryoCodec codec = KryoCodec.of(new CraqKryo());

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplayDoesNotBringBackReplacedWrites(boolean savedAfterwards, @TempDir Path folder) {
    Store store = RocksStore.open(folder, CraqSettings.of(ConfigFactory.defaultReference()));
    try {
      ChainLog log = new ChainLog(0, store, codec, new AtomicLong());
      log.found(1, Durability.LOGGED);
      List<Appended> events =
          List.of(
              new Appended(
                  0, 1, 1, 0, List.of(write(1, 7, "a"), write(2, 7, "a"), write(3, 7, "b")), 0),
              new Appended(0, 1, 1, 0, List.of(write(2, 8, "c")), 1));
      events.subList(0, savedAfterwards ? 2 : 1).forEach(log::replay);
      log.save(Durability.LOGGED);

      log.restore((SavedLog) codec.fromBytes(store.get(Rows.saved(0))));
      events.forEach(log::replay);

      assertThat(log.between(0, log.last())).map(Write::term).containsExactly(7L, 8L);
      assertThat(log.newest(Key.of("a")).token()).isOne();
      assertThat(log.isDirty(Key.of("b"))).isFalse();
    } finally {
      store.close();
    }
  }

  private static Write write(long number, long term, String key) {
    return new Write(
        number,
        null,
        null,
        Key.of(key),
        new Item(new byte[0], 0, 0, number),
        false,
        Write.Totals.NONE,
        term);
  }
}
