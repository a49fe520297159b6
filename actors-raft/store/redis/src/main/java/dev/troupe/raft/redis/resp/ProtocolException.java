package dev.troupe.raft.redis.resp;

/** The bytes of a connection are not the Redis protocol; nothing after them can be understood. */
public final class ProtocolException extends Exception {

  private static final long serialVersionUID = 1L;

  public ProtocolException(String message) {
    super(message, null, false, false);
  }
}
