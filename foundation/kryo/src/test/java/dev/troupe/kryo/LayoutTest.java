package dev.troupe.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One id that stands for records, or enums, whose names are in another order. */
class LayoutTest {
  record Transfer(String from, String to, long cents) {}

  record Reordered(long cents, String to, String from) {}

  record Renamed(@StoredAs("from") String payer, String to, long cents) {}

  @Growing
  record Replaced(String from, String to, long euros) {}

  record Inserted(String from, String via, String to, long cents) {}

  record Appended(String to, String from, long cents, String note) {}

  record Batch(Map<String, List<Object>> all) {}

  enum Side {
    BUY,
    SELL
  }

  enum Sides {
    SELL,
    HOLD,
    BUY
  }

  enum Trade {
    @StoredAs("BUY")
    BID,
    SHORT
  }

  private static final Transfer TRANSFER = new Transfer("ann", "bob", 5);

  private static KryoCodec codec(Class<?> type) {
    return KryoCodec.of(
        new KryoModule() {
          @Override
          public int firstId() {
            return 9300;
          }

          @Override
          public int lastId() {
            return 9301;
          }

          @Override
          public void register(KryoTable table) {
            table.add(9300, type);
            table.add(9301, Batch.class);
          }
        });
  }

  private static Object readAs(Class<?> type, Object message) {
    KryoCodec writer = codec(message.getClass());
    return codec(type).fromBytes(writer.toBytes(message), writer.manifest(message));
  }

  @Test
  void componentsAreReadByName() {
    assertThat(readAs(Reordered.class, TRANSFER)).isEqualTo(new Reordered(5, "bob", "ann"));
    assertThat(readAs(Renamed.class, TRANSFER)).isEqualTo(new Renamed("ann", "bob", 5));
    assertThat(readAs(Inserted.class, TRANSFER)).isEqualTo(new Inserted("ann", null, "bob", 5));
    assertThat(readAs(Appended.class, TRANSFER)).isEqualTo(new Appended("bob", "ann", 5, null));
  }

  @Test
  void soAreThoseOfNestedRecordsInABuffer() {
    KryoCodec writer = codec(Transfer.class);
    Batch batch = new Batch(Map.of("today", List.of(TRANSFER)));
    assertThat(
            codec(Reordered.class)
                .read(ByteBuffer.wrap(writer.toBytes(batch)), writer.manifest(batch)))
        .isEqualTo(new Batch(Map.of("today", List.of(new Reordered(5, "bob", "ann")))));
  }

  @Test
  void anUnknownComponentIsSkippedOnlyAtTheEndOfAGrowingBody() {
    assertThatThrownBy(() -> readAs(Transfer.class, new Inserted("ann", "eve", "bob", 5)))
        .hasMessageContaining("Transfer lacks the component 2");
    Appended more = new Appended("bob", "ann", 5, "rent");
    assertThatThrownBy(() -> readAs(Transfer.class, more)).hasMessageContaining("@Growing");
    KryoCodec.Written written = codec(Appended.class).writeGrowing(more);
    assertThat(codec(Transfer.class).fromBytes(written.bytes(), written.manifest()))
        .isEqualTo(TRANSFER);
  }

  @Test
  void aReplacedNameTakesOverNoValue() {
    assertThatThrownBy(() -> readAs(Replaced.class, TRANSFER)).hasMessageContaining("@StoredAs");
    assertThatThrownBy(() -> readAs(Transfer.class, new Replaced("ann", "bob", 5)))
        .hasMessageContaining("lacks the component 3");
    assertThatThrownBy(() -> readAs(Trade.class, Side.SELL)).hasMessageContaining("lacks");
    assertThat(readAs(Trade.class, Side.BUY)).isEqualTo(Trade.BID);
    assertThat(readAs(Transfer.class, new Renamed("ann", "bob", 5))).isEqualTo(TRANSFER);
  }

  @Test
  void constantsAreReadByName() {
    assertThat(readAs(Sides.class, Side.BUY)).isEqualTo(Sides.BUY);
    assertThat(readAs(Side.class, Sides.SELL)).isEqualTo(Side.SELL);
    assertThatThrownBy(() -> readAs(Side.class, Sides.HOLD))
        .hasMessageContaining("lacks the constant");
  }

  @Test
  void theManifestStaysAndTheBytesNeedNone() {
    KryoCodec codec = codec(Transfer.class);
    assertThat(codec.manifest(TRANSFER)).isEqualTo("9300:33DUKF;");
    for (String manifest : new String[] {"", null, Transfer.class.getName(), "1:AA;99999:B;"}) {
      assertThat(codec.fromBytes(codec.toBytes(TRANSFER), manifest)).isEqualTo(TRANSFER);
    }
  }
}
