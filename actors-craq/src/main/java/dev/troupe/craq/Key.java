package dev.troupe.craq;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.pekko.annotation.InternalApi;

/**
 * The name of an item.
 *
 * @param bytes 1 to {@value #MAX_BYTES} of any kind, which the caller must not change afterwards
 */
public record Key(byte[] bytes) {
  /** The same limit as memcached's. */
  public static final int MAX_BYTES = 250;

  /** Throws {@link IllegalArgumentException} if the key is empty or too long. */
  public Key {
    if (bytes.length == 0 || bytes.length > MAX_BYTES) {
      throw new IllegalArgumentException(
          "a key has 1 to " + MAX_BYTES + " bytes, not " + bytes.length);
    }
  }

  /** The key with this text in UTF-8. */
  public static Key of(String text) {
    return new Key(text.getBytes(UTF_8));
  }

  /** Part of the stored format. The multiplication spreads keys that differ only in a counter. */
  @InternalApi
  public int chain(int chains) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, bytes.length);
    return (int) (((crc.getValue() * 0x9E3779B97F4A7C15L) >>> 33) % chains);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Key key && Arrays.equals(bytes, key.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return new String(bytes, UTF_8);
  }
}
