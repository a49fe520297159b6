package dev.troupe.craq.store;

import dev.troupe.craq.CraqAdmin.Entry;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.store.Store.Row;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The stored format. An item's key is its chain in two bytes and then its own. Its value is the
 * flags, the expiry and the token, high byte first, and then its own. The two highest prefixes hold
 * Kryo's bytes of the node's identity and of each chain's {@code SavedLog}.
 */
public final class Rows {
  public static final int MAX_CHAINS = 1024;
  public static final byte[] IDENTITY = prefix(0xFFFE);
  public static final byte[] SAVED_FROM = prefix(0xFFFF);
  public static final byte[] SAVED_TO = saved(MAX_CHAINS);
  private static final int HEADER = Integer.BYTES + 2 * Long.BYTES;

  private Rows() {}

  public static byte[] prefix(int chain) {
    return new byte[] {(byte) (chain >> 8), (byte) chain};
  }

  public static byte[] saved(int chain) {
    return ByteBuffer.allocate(4).putShort((short) 0xFFFF).putShort((short) chain).array();
  }

  public static int chainOfSaved(byte[] key) {
    return ByteBuffer.wrap(key).getShort(2);
  }

  public static byte[] key(int chain, Key key) {
    byte[] bytes = key.bytes();
    return ByteBuffer.allocate(2 + bytes.length).putShort((short) chain).put(bytes).array();
  }

  /** The least key that is greater. */
  public static byte[] after(int chain, Key key) {
    return Arrays.copyOf(key(chain, key), key.bytes().length + 3);
  }

  public static Row row(int chain, Key key, Item item) {
    byte[] value =
        item == null
            ? null
            : ByteBuffer.allocate(HEADER + item.value().length)
                .putInt(item.flags())
                .putLong(item.expiresAtMillis())
                .putLong(item.token())
                .put(item.value())
                .array();
    return new Row(key(chain, key), value);
  }

  public static Item item(byte[] stored) {
    if (stored == null) {
      return null;
    }
    ByteBuffer header = ByteBuffer.wrap(stored);
    byte[] value = Arrays.copyOfRange(stored, HEADER, stored.length);
    return new Item(value, header.getInt(), header.getLong(), header.getLong());
  }

  public static Entry entry(byte[] key, byte[] stored) {
    return new Entry(new Key(Arrays.copyOfRange(key, 2, key.length)), item(stored));
  }
}
