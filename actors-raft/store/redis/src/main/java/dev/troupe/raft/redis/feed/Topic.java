package dev.troupe.raft.redis.feed;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * A channel, or a pattern of channels.
 *
 * @param name a character for each byte
 */
public record Topic(String name, boolean isPattern) {
  public byte[] bytes() {
    return name.getBytes(ISO_8859_1);
  }
}
