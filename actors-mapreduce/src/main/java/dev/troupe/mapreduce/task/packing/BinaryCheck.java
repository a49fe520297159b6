package dev.troupe.mapreduce.task.packing;

import java.nio.charset.Charset;

/** Tells binary data of any format from text, by its control characters. */
public final class BinaryCheck {
  /** Random bytes have one in 17. */
  private static final int CHARACTERS_PER_CONTROL = 64;

  private static final int CHARACTERS_PER_ZERO = 8;

  private BinaryCheck() {}

  /** Whether a file that begins so is no text in this character set. A stray zero may be text. */
  public static boolean isBinary(byte[] head, Charset charset) {
    String text = new String(head, 0, Math.min(head.length, PackedFormat.HEAD), charset);
    int controls = 0;
    int zeros = 0;
    for (int i = 0; i < text.length(); i++) {
      controls += isUnusual(text.charAt(i)) ? 1 : 0;
      zeros += text.charAt(i) == 0 ? 1 : 0;
    }
    return controls > 1 + text.length() / CHARACTERS_PER_CONTROL
        || zeros > 1 + text.length() / CHARACTERS_PER_ZERO;
  }

  /** Text has Hive's separators (1 to 3), ASCII's own, and what steers a terminal. */
  private static boolean isUnusual(char c) {
    return (c >= 0x04 && c <= 0x06) || (c >= 0x0e && c <= 0x19);
  }

  public static boolean hasZero(byte[] bytes, int from, int length) {
    for (int i = from; i < from + length; i++) {
      if (bytes[i] == 0) {
        return true;
      }
    }
    return false;
  }
}
