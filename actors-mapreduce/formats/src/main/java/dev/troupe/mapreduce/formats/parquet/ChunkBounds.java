package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.util.Arrays;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Type;

/** Finds the least and the greatest value of a chunk. Floats and wide decimals get none. */
final class ChunkBounds {
  private static final int LONGEST_STORED = 256;

  private final Type type;
  private long least = Long.MAX_VALUE;
  private long greatest = Long.MIN_VALUE;
  private byte[] first;
  private byte[] last;

  ChunkBounds(Type type) {
    this.type = type;
  }

  void add(long low, long high) {
    least = Math.min(least, low);
    greatest = Math.max(greatest, high);
  }

  /** Takes a page's values in the plain encoding. */
  void addAll(ByteSink page) {
    if (type == Type.INT32 || type == Type.INT64) {
      addNumbers(page.array(), page.length(), width());
    } else if (type == Type.BYTE_ARRAY) {
      addArrays(page.array(), page.length());
    }
  }

  private int width() {
    return type == Type.INT64 ? Long.BYTES : type == Type.INT32 ? Integer.BYTES : 1;
  }

  private void addNumbers(byte[] page, int end, int width) {
    long low = least;
    long high = greatest;
    for (int at = 0; at < end; at += width) {
      long value = PlainEncoding.numberAt(page, at, width);
      low = Math.min(low, value);
      high = Math.max(high, value);
    }
    add(low, high);
  }

  private void addArrays(byte[] page, int end) {
    for (int at = 0; at < end; ) {
      int from = at + Integer.BYTES;
      at = from + PlainEncoding.intAt(page, at);
      if (first == null || Arrays.compareUnsigned(page, from, at, first, 0, first.length) < 0) {
        first = Arrays.copyOfRange(page, from, at);
      }
      if (last == null || Arrays.compareUnsigned(page, from, at, last, 0, last.length) > 0) {
        last = Arrays.copyOfRange(page, from, at);
      }
    }
  }

  Statistics stored() {
    if (least <= greatest) {
      return new Statistics().setMin_value(bytes(least)).setMax_value(bytes(greatest));
    }
    return first != null && (long) first.length + last.length < LONGEST_STORED
        ? new Statistics().setMin_value(first).setMax_value(last)
        : new Statistics();
  }

  private byte[] bytes(long number) {
    byte[] bytes = new byte[Long.BYTES];
    PlainEncoding.LONG.set(bytes, 0, number);
    return Arrays.copyOf(bytes, width());
  }
}
