package dev.troupe.mapreduce.task.type;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Whole numbers in as few bytes as they need, ordered by value: a first byte that says how many
 * follow, 128 more than that for numbers from 0 on, 127 less than that for negative ones.
 */
public final class WholeNumbers {

  private static final int ZERO = 0x80;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private WholeNumbers() {}

  public static void write(long value, ByteSink out) {
    long magnitude = value < 0 ? ~value : value;
    int bytes = (64 - Long.numberOfLeadingZeros(magnitude) + 7) >>> 3;
    int at = out.reserve(bytes + 1);
    byte[] array = out.array();
    array[at] = (byte) (value < 0 ? ZERO - 1 - bytes : ZERO + bytes);
    if (at < array.length - Long.BYTES) { // one store, which may reach beyond the sink's length
      LONG.set(array, at + 1, value << (Long.SIZE - 8 * bytes));
      return;
    }
    long rest = value;
    for (int i = at + bytes; i > at; i--) {
      array[i] = (byte) rest;
      rest >>= 8;
    }
  }

  public static long read(ByteSource in) {
    int first = in.next();
    boolean negative = first < ZERO;
    int bytes = negative ? ZERO - 1 - first : first - ZERO;
    if (bytes > 8) {
      throw new IllegalArgumentException("no whole number begins with the byte " + first);
    }
    int at = in.advance(bytes);
    byte[] array = in.array();
    long value = negative ? -1 : 0;
    if (at <= array.length - Long.BYTES) {
      // Two shifts, because Java takes one by 64 for none.
      int half = Integer.SIZE - 4 * bytes;
      return (((long) LONG.get(array, at) ^ value) >>> half >>> half) ^ value;
    }
    for (int i = at; i < at + bytes; i++) {
      value = (value << 8) | (array[i] & 0xff);
    }
    return value;
  }

  static void writeText(long value, ByteSink out) {
    Utf8.write(Long.toString(value), out);
  }
}
