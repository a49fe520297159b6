package dev.troupe.net;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/** Names on the wire: one byte for the length, then UTF-8. */
final class LaneText {

  private static final int MAX_BYTES = 255;

  private LaneText() {}

  /**
   * For names that the application gives.
   *
   * @throws IllegalArgumentException if it is empty or too long
   */
  static void check(String what, String text) {
    if (text.isEmpty() || !fits(text)) {
      throw new IllegalArgumentException(
          what + " has 1 to " + MAX_BYTES + " bytes, unlike '" + text + "'");
    }
  }

  static boolean fits(String text) {
    return text.length() <= MAX_BYTES && bytes(text).length <= MAX_BYTES;
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static void write(ByteBuf out, String text) {
    byte[] bytes = bytes(text);
    out.writeByte(bytes.length).writeBytes(bytes);
  }

  static String read(ByteBuf in) {
    int length = in.readUnsignedByte();
    return in.readCharSequence(length, StandardCharsets.UTF_8).toString();
  }
}
