package dev.troupe.zookeeper.protocol;

/**
 * A connection's first message.
 *
 * @param lastZxidSeen the newest state that the client has seen, on any member
 * @param timeoutMillis the session timeout that the client asks for
 * @param session the one to go on with, or 0 for a new one
 */
public record Handshake(long lastZxidSeen, int timeoutMillis, long session, byte[] password) {
  public static final int PASSWORD_BYTES = 16;
}
