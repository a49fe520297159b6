package dev.troupe.frangipani.petal;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/**
 * Shortens a block to {@code keep} bytes, and decommits the blocks after it and before {@code end}.
 */
@InternalApi
public record Cut(long block, int keep, long end) implements KryoMessage {
  public Cut {
    if (block < 0 || end <= block || keep < 0 || keep >= Blocks.SIZE) {
      throw new IllegalArgumentException(
          "no range of blocks: " + block + "+" + keep + " to " + end);
    }
  }

  /** How many bytes that block has afterwards, if it had {@code length}. */
  public int lengthOf(long other, int length) {
    return other < block || other >= end ? length : Math.min(length, other == block ? keep : 0);
  }
}
