package dev.troupe.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Frames requests and replies as one tag and a body. Logs and snapshots keep these tags. */
final class Tagged {
  static final byte COMMAND = 1;
  static final byte QUERY = 2;
  static final byte REPLY = 3;
  static final byte REJECTED = 4;
  static final byte REPLY_LOST = 5;
  static final byte TIMER = 6;

  private Tagged() {}

  static byte[] of(byte tag, byte[] body) {
    return ByteBuffer.allocate(1 + body.length).put(tag).put(body).array();
  }

  static byte[] of(byte tag, String text) {
    return of(tag, text.getBytes(UTF_8));
  }

  static boolean is(byte tag, byte[] frame) {
    return frame[0] == tag;
  }

  static byte[] body(byte[] frame) {
    return Arrays.copyOfRange(frame, 1, frame.length);
  }

  static String text(byte[] frame) {
    return new String(body(frame), UTF_8);
  }
}
