package dev.troupe.frangipani.petal;

import dev.troupe.kryo.KryoMessage;
import java.util.Comparator;
import org.apache.pekko.annotation.InternalApi;

/**
 * Names one version of a block.
 *
 * @param generation in which it was written; each snapshot ends a generation
 */
@InternalApi
public record BlockKey(int stripe, long block, long generation)
    implements KryoMessage, Comparable<BlockKey> {
  private static final Comparator<BlockKey> ORDER =
      Comparator.comparingInt(BlockKey::stripe)
          .thenComparingLong(BlockKey::block)
          .thenComparingLong(BlockKey::generation);

  public static BlockKey of(long block, long generation) {
    return new BlockKey(Blocks.stripe(block), block, generation);
  }

  public static BlockKey startOf(int stripe) {
    return new BlockKey(stripe, 0, 0);
  }

  public BlockKey next() {
    return new BlockKey(stripe, block, generation + 1);
  }

  @Override
  public int compareTo(BlockKey other) {
    return ORDER.compare(this, other);
  }
}
