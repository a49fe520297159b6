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

  /** Reads the bytes back, because a stored value that nobody can read would stop the group. */
  default byte[] writeChecked(Object value) {
    byte[] bytes = write(value);
    var unused = read(bytes);
    return bytes;
  }
}
