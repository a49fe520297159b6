package dev.troupe.journal.stream;

import java.nio.ByteBuffer;

/**
 * One event as bytes, in two parts: so the larger one goes to the file as the serializer gave it,
 * and is not copied to stand behind the smaller one before.
 */
public record EventBytes(byte[] head, byte[] rest) {
  private static final byte[] NOTHING = {};

  /** An event that is in one piece already. */
  public static EventBytes of(byte[] whole) {
    return new EventBytes(NOTHING, whole);
  }

  public long length() {
    return (long) head.length + rest.length;
  }

  void put(ByteBuffer into) {
    into.put(head).put(rest);
  }

  /** In one piece. */
  public byte[] whole() {
    if (head.length == 0) {
      return rest;
    }
    ByteBuffer whole = ByteBuffer.allocate(Math.toIntExact(length()));
    put(whole);
    return whole.array();
  }
}
