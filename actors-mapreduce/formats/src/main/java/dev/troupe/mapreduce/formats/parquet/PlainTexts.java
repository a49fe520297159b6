package dev.troupe.mapreduce.formats.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.task.input.Utf8Check;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/**
 * A batch of strings in a plain page, of which each becomes an object only if it is needed. It
 * leaves a batch with bytes that are no UTF-8 to the general way.
 */
final class PlainTexts implements IntFunction<Object> {

  /** Of a batch. Longer strings are not worth a copy. */
  private static final int MAX_BYTES = 256 << 10;

  /** After a batch that it could not take, it leaves so many to the general way. */
  private static final int PAUSE = 16;

  /** Where each value's length stands, and the end of the last value. */
  private final int[] starts = new int[LeafReader.LARGEST_BATCH + 1];

  private byte[] bytes = {};
  private int longest;
  private int pause;

  /** Takes the page's next values, or leaves the page as it is. */
  boolean takes(ByteBuffer page, int count) {
    if (pause > 0) {
      pause--;
      return false;
    } else if (!findsStarts(page, count) || !copiesTexts(page, count)) {
      pause = PAUSE;
      return false;
    }
    page.position(page.position() + starts[count]);
    return true;
  }

  private boolean findsStarts(ByteBuffer page, int count) {
    int first = page.position();
    int end = Math.min(MAX_BYTES, page.remaining());
    int at = 0;
    longest = 0;
    for (int i = 0; i < count; i++) {
      int length = at + Integer.BYTES > end ? -1 : page.getInt(first + at);
      at += Integer.BYTES;
      if (length < 0 || length > end - at) {
        return false;
      }
      at += length;
      starts[i + 1] = at;
      longest = Math.max(longest, length);
    }
    return true;
  }

  private boolean copiesTexts(ByteBuffer page, int count) {
    int end = starts[count];
    if (end > bytes.length) {
      bytes = new byte[end + end / 4];
    }
    page.get(page.position(), bytes, 0, end);
    // As ASCII, the lengths keep the values apart.
    for (int i = 0; longest > Byte.MAX_VALUE && i < count; i++) {
      bytes[starts[i]] = 0;
      bytes[starts[i] + 1] = 0;
    }
    return Utf8Check.isValid(bytes, 0, end);
  }

  /** The bytes of the batch's longest value. */
  int longest() {
    return longest;
  }

  @Override
  public Object apply(int index) {
    int from = starts[index] + Integer.BYTES;
    return new String(bytes, from, starts[index + 1] - from, UTF_8);
  }
}
