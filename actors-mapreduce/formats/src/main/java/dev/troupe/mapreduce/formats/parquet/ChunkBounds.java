package dev.troupe.mapreduce.formats.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.util.Arrays;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Type;

/**
 * Finds the least and the greatest value of a chunk. Floats, wide decimals and long strings get
 * them only if {@code all} are asked for.
 */
final class ChunkBounds {
  private static final int LONGEST_STORED = 256;

  private static final int PREFIX_CHARACTERS = 32;

  private final SchemaElement leaf;
  private final boolean all;
  private final Type type;
  private long min = Long.MAX_VALUE;
  private long greatest = Long.MIN_VALUE;
  private byte[] first;
  private byte[] last;

  private double leastFloat = Double.POSITIVE_INFINITY;
  private double greatestFloat = Double.NEGATIVE_INFINITY;

  ChunkBounds(SchemaElement leaf, boolean all) {
    this.leaf = leaf;
    this.all = all;
    type = leaf.type;
  }

  void add(long low, long high) {
    min = Math.min(min, low);
    greatest = Math.max(greatest, high);
  }

  /** Takes a page's values in the plain encoding. */
  void addAll(ByteSink page) {
    if (type == Type.INT32 || type == Type.INT64) {
      addNumbers(page.array(), page.length(), width());
    } else if (type == Type.BYTE_ARRAY) {
      addArrays(page.array(), page.length());
    } else if (all && (type == Type.FLOAT || type == Type.DOUBLE)) {
      addFloats(page.array(), page.length(), width());
    } else if (all && type == Type.FIXED_LEN_BYTE_ARRAY) {
      addDecimals(page.array(), page.length(), leaf.type_length);
    }
  }

  private int width() {
    return switch (type) {
      case INT64, DOUBLE -> Long.BYTES;
      case INT32, FLOAT -> Integer.BYTES;
      default -> 1;
    };
  }

  private void addNumbers(byte[] page, int end, int width) {
    long low = min;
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

  /** One NaN stays in both bounds, so that the chunk gets none. */
  private void addFloats(byte[] page, int end, int width) {
    for (int at = 0; at < end; at += width) {
      long bits = PlainEncoding.numberAt(page, at, width);
      double value =
          width == Long.BYTES ? Double.longBitsToDouble(bits) : Float.intBitsToFloat((int) bits);
      leastFloat = Math.min(leastFloat, value);
      greatestFloat = Math.max(greatestFloat, value);
    }
  }

  private void addDecimals(byte[] page, int end, int width) {
    for (int at = 0; at < end; at += width) {
      if (first == null || compareSigned(page, at, first) < 0) {
        first = Arrays.copyOfRange(page, at, at + width);
      }
      if (last == null || compareSigned(page, at, last) > 0) {
        last = Arrays.copyOfRange(page, at, at + width);
      }
    }
  }

  private static int compareSigned(byte[] page, int at, byte[] number) {
    return page[at] != number[0]
        ? Byte.compare(page[at], number[0])
        : Arrays.compareUnsigned(page, at, at + number.length, number, 0, number.length);
  }

  Statistics stored() {
    if (min <= greatest) {
      return new Statistics().setMin_value(bytes(min)).setMax_value(bytes(greatest));
    } else if (leastFloat <= greatestFloat) {
      // The format asks that the bounds of a zero hold both its signs.
      return new Statistics()
          .setMin_value(floatBytes(leastFloat == 0 ? -0.0 : leastFloat))
          .setMax_value(floatBytes(greatestFloat + 0.0));
    } else if (first != null && (long) first.length + last.length < LONGEST_STORED) {
      return new Statistics().setMin_value(first).setMax_value(last);
    }
    return first != null && all && leaf.converted_type == ConvertedType.UTF8
        ? shortened()
        : new Statistics();
  }

  /** A prefix is a lower bound, and an upper one once its last character is raised. */
  private Statistics shortened() {
    int[] low = prefix(first);
    int[] high = prefix(last);
    for (int end = high.length; end > 0; end--) {
      int next = high[end - 1] + 1;
      if (next <= Character.MAX_CODE_POINT) {
        high[end - 1] = next == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : next;
        return new Statistics()
            .setMin_value(new String(low, 0, low.length).getBytes(UTF_8))
            .setMax_value(new String(high, 0, end).getBytes(UTF_8))
            .setIs_min_value_exact(false)
            .setIs_max_value_exact(false);
      }
    }
    return new Statistics();
  }

  private static int[] prefix(byte[] text) {
    return new String(text, 0, Math.min(text.length, LONGEST_STORED), UTF_8)
        .codePoints()
        .limit(PREFIX_CHARACTERS)
        .toArray();
  }

  private byte[] floatBytes(double value) {
    return bytes(
        type == Type.DOUBLE ? Double.doubleToLongBits(value) : Float.floatToIntBits((float) value));
  }

  private byte[] bytes(long number) {
    byte[] bytes = new byte[Long.BYTES];
    PlainEncoding.LONG.set(bytes, 0, number);
    return Arrays.copyOf(bytes, width());
  }
}
