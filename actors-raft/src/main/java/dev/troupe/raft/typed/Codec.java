package dev.troupe.raft.typed;

/** Turns the application's objects into bytes and back. Failures are IllegalArgumentExceptions. */
interface Codec {
  byte[] write(Object value);

  Object read(byte[] bytes);

  /** Reads the bytes back, because a stored value that nobody can read would stop the group. */
  default byte[] writeChecked(Object value) {
    byte[] bytes = write(value);
    var unused = read(bytes);
    return bytes;
  }
}
