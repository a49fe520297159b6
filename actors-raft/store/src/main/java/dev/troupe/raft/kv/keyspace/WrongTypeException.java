package dev.troupe.raft.kv.keyspace;

/** A command on strings has asked for the bytes of a collection, which it does before it writes. */
public final class WrongTypeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  WrongTypeException() {
    super(null, null, false, false);
  }
}
