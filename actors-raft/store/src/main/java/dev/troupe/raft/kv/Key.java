package dev.troupe.raft.kv;

import java.util.Arrays;
import org.apache.commons.codec.digest.MurmurHash3;
import org.apache.pekko.annotation.InternalApi;

/**
 * A key inside a larger array, with its table and its hash: set once for each command, so that a
 * look-up copies nothing. The hash is the same on each member and in each JVM, as the order of SCAN
 * comes from it.
 */
@InternalApi
public final class Key {

  private byte[] bytes;
  private int offset;
  private int length;
  private int table;
  private int hash;

  Key set(byte[] in, int at, int count) {
    bytes = in;
    offset = at;
    length = count;
    table = table(Databases.of(in, at, count), Slots.of(in, at, count));
    hash = hash(in, at, count);
    return this;
  }

  public Key set(byte[] whole) {
    return set(whole, 0, whole.length);
  }

  /** The index of its table in a store. */
  public int table() {
    return table;
  }

  public static int table(int database, int slot) {
    return database * Slots.COUNT + slot;
  }

  public int hash() {
    return hash;
  }

  public byte[] copy() {
    return Arrays.copyOfRange(bytes, offset, offset + length);
  }

  public boolean is(byte[] other) {
    return other.length == length
        && Arrays.equals(bytes, offset, offset + length, other, 0, length);
  }

  /** In the order of the bytes, taken as unsigned. */
  public int compareTo(byte[] other) {
    return Arrays.compareUnsigned(bytes, offset, offset + length, other, 0, other.length);
  }

  static int hash(byte[] bytes, int offset, int length) {
    return MurmurHash3.hash32x86(bytes, offset, length, 0);
  }
}
