package dev.troupe.raft.kv.value;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apache.commons.codec.digest.MurmurHash3;

/**
 * One element of a collection.
 *
 * @param name a list's item, a member, a hash's field, or a stream entry's id
 * @param value of a field or a stream entry; else null
 * @param number the bits of a score, or the place of a member or field in the order of their coming
 * @param hash of the name, in collections that are searched by name
 */
public record Element(byte[] name, byte[] value, long number, int hash) {
  /** This record, an array's header and padding, and a place in a tree. */
  private static final int OVERHEAD = 64;

  private static final int VALUE_OVERHEAD = 24;

  static final Comparator<Element> BY_NAME =
      (a, b) ->
          a.hash != b.hash
              ? Integer.compareUnsigned(a.hash, b.hash)
              : Arrays.compareUnsigned(a.name, b.name);

  /** An item of a list. */
  public static Element item(byte[] name) {
    return new Element(name, null, 0, 0);
  }

  /** A member of a set, or a field of a hash. */
  public static Element named(byte[] name, byte[] value, long place) {
    return new Element(name, value, place, MurmurHash3.hash32x86(name));
  }

  /** A member of a sorted set. Minus zero becomes zero. */
  public static Element scored(byte[] name, double score) {
    return named(name, null, Double.doubleToLongBits(score + 0.0));
  }

  public double score() {
    return Double.longBitsToDouble(number);
  }

  /** Its memory, in bytes. */
  public long bytes() {
    return (long) OVERHEAD + name.length + (value == null ? 0 : VALUE_OVERHEAD + value.length);
  }

  static long bytes(List<Element> elements) {
    long sum = 0;
    for (Element element : elements) {
      sum += element.bytes();
    }
    return sum;
  }
}
