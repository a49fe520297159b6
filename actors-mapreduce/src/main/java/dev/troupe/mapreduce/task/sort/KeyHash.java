package dev.troupe.mapreduce.task.sort;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** A hash of a key's bytes that is the same in all JVMs, on all machines. */
public final class KeyHash {

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** 2^64 divided by the golden ratio, made odd: its multiples spread over all bits. */
  private static final long SPREAD = 0x9e3779b97f4a7c15L;

  private KeyHash() {}

  /** Of the first bytes of the array. */
  public static int of(byte[] bytes, int length) {
    return of(bytes, 0, length);
  }

  /** Of a range of the array. */
  public static int of(byte[] bytes, int from, int length) {
    long hash = length;
    int end = from + length;
    int at = from;
    for (; at <= end - 8; at += 8) {
      hash = mix(hash ^ (long) LONG.get(bytes, at));
    }
    long rest = rest(bytes, at, end - at);
    // The lower half of a product depends on the lower halves of its factors alone, so one mix
    // would leave some bytes of the key without a say.
    return (int) (mix(mix(hash ^ rest)) >>> 32);
  }

  /** Up to seven bytes as one number, the first one lowest. */
  static long rest(byte[] bytes, int from, int count) {
    if (from <= bytes.length - Long.BYTES) {
      return (long) LONG.get(bytes, from) & ~(-1L << (8 * count));
    }
    long rest = 0;
    for (int i = from + count - 1; i >= from; i--) {
      rest = (rest << 8) | (bytes[i] & 0xff);
    }
    return rest;
  }

  private static long mix(long value) {
    long spread = value * SPREAD;
    return spread ^ (spread >>> 32);
  }

  /** The paper's {@code hash(key) mod R} (§4.1). */
  public static int partition(int hash, int partitions) {
    return Integer.remainderUnsigned(hash, partitions);
  }
}
