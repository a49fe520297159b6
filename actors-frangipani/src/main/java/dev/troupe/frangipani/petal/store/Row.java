package dev.troupe.frangipani.petal.store;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.net.Hashes;
import java.nio.ByteBuffer;

/**
 * A row of the physical map. A block without a slot has its bytes in a row of their own, unless
 * they are lost.
 */
public record Row(long stamp, int length, int checksum, int slot) {
  public static final int NO_SLOT = -1;

  static Row of(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return new Row(in.getLong(), in.getInt(), in.getInt(), in.getInt());
  }

  public static int checksum(byte[] bytes) {
    return Hashes.crc32c(bytes, 0, bytes.length);
  }

  byte[] bytes() {
    return ByteBuffer.allocate(20)
        .putLong(stamp)
        .putInt(length)
        .putInt(checksum)
        .putInt(slot)
        .array();
  }

  public boolean hasSlot() {
    return slot != NO_SLOT;
  }

  public Version at(BlockKey key) {
    return new Version(key, stamp, length, null);
  }

  /** Its share of {@link Header#digest}. */
  public long digest() {
    return stamp + slot * 0x9E3779B97F4A7C15L;
  }
}
