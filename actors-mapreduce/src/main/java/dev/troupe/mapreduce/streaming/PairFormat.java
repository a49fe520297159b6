package dev.troupe.mapreduce.streaming;

import java.util.Arrays;
import java.util.function.BiConsumer;

/** How a printed line becomes a pair: its key is the first so many fields. */
record PairFormat(byte[] separator, long keyFields) {

  /** A line with too few separators is all key, and has an empty value. */
  void split(byte[] line, BiConsumer<byte[], byte[]> pair) {
    int value = fieldStart(line, separator, keyFields + 1);
    if (value < 0) {
      pair.accept(line, new byte[0]);
    } else {
      pair.accept(
          Arrays.copyOf(line, value - separator.length),
          Arrays.copyOfRange(line, value, line.length));
    }
  }

  boolean hasSeparatorOf(PairFormat other) {
    return Arrays.equals(separator, other.separator);
  }

  /** Where a field begins, which is counted from 1; -1 if there are fewer. */
  static int fieldStart(byte[] bytes, byte[] separator, long field) {
    int start = 0;
    long reached = 1;
    for (int at = 0; reached < field && at <= bytes.length - separator.length; ) {
      if (bytes[at] == separator[0]
          && Arrays.equals(bytes, at, at + separator.length, separator, 0, separator.length)) {
        at += separator.length;
        start = at;
        reached++;
      } else {
        at++;
      }
    }
    return reached == field ? start : -1;
  }

  /** A pair as a line without its end. As in Hadoop, an empty value keeps its separator. */
  static byte[] join(byte[] key, byte[] separator, byte[] value) {
    byte[] line = Arrays.copyOf(key, key.length + separator.length + value.length);
    System.arraycopy(separator, 0, line, key.length, separator.length);
    System.arraycopy(value, 0, line, key.length + separator.length, value.length);
    return line;
  }
}
