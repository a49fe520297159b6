package dev.troupe.raft.redis.feed;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.apache.pekko.annotation.InternalApi;

/**
 * A channel, or a pattern of channels.
 *
 * @param name a character for each byte
 */
@InternalApi
public record Topic(String name, boolean isPattern) {
  public byte[] bytes() {
    return name.getBytes(ISO_8859_1);
  }
}
