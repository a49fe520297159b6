package dev.troupe.frangipani.petal;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/** The keys from {@code from} on and before {@code to}. */
@InternalApi
public record KeyRange(BlockKey from, BlockKey to) implements KryoMessage {
  public static final KeyRange ALL = stripes(0, Blocks.STRIPES);

  public static KeyRange stripes(int from, int to) {
    return new KeyRange(BlockKey.startOf(from), BlockKey.startOf(to));
  }

  public static KeyRange blocks(int stripe, long from, long end) {
    return new KeyRange(new BlockKey(stripe, from, 0), new BlockKey(stripe, end, 0));
  }

  public static KeyRange block(long block) {
    return blocks(Blocks.stripe(block), block, block + 1);
  }

  public KeyRange startingAt(BlockKey key) {
    return new KeyRange(key, to);
  }

  public boolean isEmpty() {
    return from.compareTo(to) >= 0;
  }
}
