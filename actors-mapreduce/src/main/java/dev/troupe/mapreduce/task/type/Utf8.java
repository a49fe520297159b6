package dev.troupe.mapreduce.task.type;

import java.nio.charset.StandardCharsets;

/** Text as UTF-8, whose bytes are in the order of the code points. */
final class Utf8 {

  private Utf8() {}

  static void write(String text, ByteSink out) {
    int length = text.length();
    int at = out.reserve(length);
    byte[] array = out.array();
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      if (c >= 0x80) {
        out.cutTo(at + i);
        writeRest(text, i, out);
        return;
      }
      array[at + i] = (byte) c;
    }
  }

  private static void writeRest(String text, int from, ByteSink out) {
    int i = from;
    while (i < text.length()) {
      int point = text.codePointAt(i);
      i += Character.charCount(point);
      if (point < 0x80) {
        out.put(point);
      } else if (point < 0x800) {
        out.put(0xc0 | point >> 6);
        out.put(following(point));
      } else if (point < 0x10000) {
        if (Character.isSurrogate((char) point)) {
          throw new IllegalArgumentException(
              "a key or value has half a character (U+%04X) at %s".formatted(point, i - 1));
        }
        out.put(0xe0 | point >> 12);
        out.put(following(point >> 6));
        out.put(following(point));
      } else {
        out.put(0xf0 | point >> 18);
        out.put(following(point >> 12));
        out.put(following(point >> 6));
        out.put(following(point));
      }
    }
  }

  private static int following(int bits) {
    return 0x80 | (bits & 0x3f);
  }

  static String read(ByteSource in) {
    int length = in.remaining();
    int at = in.advance(length);
    return new String(in.array(), at, length, StandardCharsets.UTF_8);
  }
}
