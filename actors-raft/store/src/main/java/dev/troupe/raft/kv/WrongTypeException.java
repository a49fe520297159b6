package dev.troupe.raft.kv;

/** A command on strings has asked for the bytes of a collection, which it does before it writes. */
final class WrongTypeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  WrongTypeException() {
    super(null, null, false, false);
  }
}
