package dev.troupe.frangipani.petal;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/** Replaces a block. Nobody may change the bytes afterwards. */
@InternalApi
public record Put(long block, byte[] bytes) implements KryoMessage {
  public Put {
    if (block < 0 || block == Long.MAX_VALUE || bytes.length > Blocks.SIZE) {
      throw new IllegalArgumentException("no block: " + bytes.length + " bytes at " + block);
    }
  }
}
