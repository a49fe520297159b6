package dev.troupe.raft.typed;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The entry by which a timer fires.
 *
 * @param command its frame; empty if the leader has rejected it
 */
record Firing(String key, byte[] command) {
  static final byte[] REJECTED_REPLY = Tagged.of(Tagged.REJECTED, "a timer's command");

  boolean wasRejected() {
    return command.length == 0;
  }

  /** The key goes as chars, because UTF-8 would alter half a surrogate pair. */
  byte[] frame() {
    ByteBuffer out =
        ByteBuffer.allocate(
            1 + 3 * Integer.BYTES + Character.BYTES * key.length() + command.length);
    out.put(Tagged.TIMER).putInt(0).putInt(-1).putInt(key.length()); // as Control marks its frames
    key.chars().forEach(next -> out.putChar((char) next));
    return out.put(command).array();
  }

  static Firing of(byte[] frame) {
    ByteBuffer in = ByteBuffer.wrap(frame).position(1 + 2 * Integer.BYTES);
    char[] key = new char[in.getInt()];
    in.asCharBuffer().get(key);
    int commandAt = in.position() + Character.BYTES * key.length;
    return new Firing(new String(key), Arrays.copyOfRange(frame, commandAt, frame.length));
  }
}
