package dev.troupe.raft.kv.events;

/**
 * A published message, or a hint that a key may have something for blocked clients.
 *
 * @param name the channel or the key
 * @param message null in a hint
 */
public record FeedEvent(byte[] name, byte[] message) {
  private static final int OVERHEAD = 64;

  long bytes() {
    return (long) OVERHEAD + name.length + (message == null ? 0 : message.length);
  }
}
