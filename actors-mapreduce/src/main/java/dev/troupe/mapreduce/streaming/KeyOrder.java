package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * The order of Hadoop's KeyFieldBasedComparator. The engine sorts bytes, so a key travels as the
 * sortable forms of its fields, then the key itself, which breaks ties, and last the key's length.
 * Without a comparator it travels as it is.
 */
final class KeyOrder {
  private static final int MISSING = 0;
  private static final int NEGATIVE = 1;
  private static final int ZERO = 2;
  private static final int POSITIVE = 3;
  private static final int TEXT = 4;

  private final List<KeyField> fields;
  private final byte[] separator;
  private final ByteSink out = new ByteSink(Integer.MAX_VALUE - 8);

  KeyOrder(StreamSettings settings) {
    separator = settings.keyFieldSeparator();
    fields = settings.find(StreamSettings.COMPARATOR).map(by -> of(by, settings)).orElse(List.of());
  }

  private static List<KeyField> of(String comparator, StreamSettings settings) {
    if (!StreamSettings.namesClass(comparator, "KeyFieldBasedComparator")) {
      throw new IllegalArgumentException(
          StreamSettings.COMPARATOR + " can only be KeyFieldBasedComparator, not " + comparator);
    }
    String options = settings.get(StreamSettings.COMPARATOR_OPTIONS, "");
    return KeyField.parse(StreamSettings.COMPARATOR_OPTIONS, options);
  }

  byte[] encode(byte[] key) {
    if (fields.isEmpty()) {
      return key;
    }
    out.clear();
    for (KeyField field : fields) {
      int start = out.length();
      byte[] part = field.cut(key, separator);
      if (part == null) {
        out.put(MISSING);
      } else if (field.numeric()) {
        putNumber(part);
      } else {
        putText(part);
      }
      if (field.reverse()) {
        invertFrom(start); // which reverses the order, as no form is the beginning of another
      }
    }
    out.put(key, 0, key.length);
    putInt(key.length);
    return out.toBytes();
  }

  byte[] decode(byte[] encoded) {
    if (fields.isEmpty()) {
      return encoded;
    }
    int end = encoded.length - Integer.BYTES;
    return Arrays.copyOfRange(encoded, end - ByteBuffer.wrap(encoded).getInt(end), end);
  }

  /** It ends with 0 0, and a 0 within it is 0 1. */
  private void putText(byte[] part) {
    out.put(TEXT);
    for (byte b : part) {
      out.put(b);
      if (b == 0) {
        out.put(1);
      }
    }
    out.put(0);
    out.put(0);
  }

  /** The number is the longest beginning of the form -123.456, with any number of digits. */
  private void putNumber(byte[] part) {
    boolean negative = part.length > 0 && part[0] == '-';
    int whole = skip(part, negative ? 1 : 0, '0');
    int wholeEnd = skip(part, whole, '9');
    int fraction = wholeEnd < part.length && part[wholeEnd] == '.' ? wholeEnd + 1 : wholeEnd;
    int fractionEnd = skip(part, fraction, '9');
    while (fractionEnd > fraction && part[fractionEnd - 1] == '0') {
      fractionEnd--;
    }
    if (whole == wholeEnd && fraction == fractionEnd) {
      out.put(ZERO);
      return;
    }
    out.put(negative ? NEGATIVE : POSITIVE);
    int start = out.length();
    putInt(wholeEnd - whole);
    out.put(part, whole, wholeEnd - whole);
    out.put(part, fraction, fractionEnd - fraction);
    out.put(0);
    if (negative) {
      invertFrom(start);
    }
  }

  /** Goes past the digits from 0 to the highest. */
  private static int skip(byte[] part, int from, char highest) {
    int at = from;
    while (at < part.length && part[at] >= '0' && part[at] <= highest) {
      at++;
    }
    return at;
  }

  private void putInt(int value) {
    int at = out.reserve(Integer.BYTES);
    ByteBuffer.wrap(out.array()).putInt(at, value);
  }

  private void invertFrom(int start) {
    byte[] bytes = out.array();
    for (int i = start; i < out.length(); i++) {
      bytes[i] = (byte) ~bytes[i];
    }
  }
}
