package dev.troupe.raft.typed;

/** Turns the application's objects into bytes and back. Failures are IllegalArgumentExceptions. */
interface Codec {
  byte[] write(Object value);

  Object read(byte[] bytes);

  /** Names the serializer, and the class and version that it would write for this value. */
  String manifest(Object value);

  /** Whether a migration is declared for a class of this simple name. */
  default boolean migrates(String simpleName) {
    return false;
  }

  /** Whether the frames with this tag are {@link Summed}. */
  default boolean sendsSums(byte tag) {
    return false;
  }

  /** Reads the bytes back, and demands that a {@link RoundTrip} finds the value unaltered. */
  default byte[] writeAlike(Object value, RoundTrip.Use use) {
    byte[] bytes = write(value);
    RoundTrip.requireAlike(value, read(bytes), use);
    return bytes;
  }

  default byte[] writeAlike(Object value) {
    return writeAlike(value, RoundTrip.Use.KEPT);
  }
}
