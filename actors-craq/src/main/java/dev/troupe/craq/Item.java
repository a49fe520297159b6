package dev.troupe.craq;

import org.apache.pekko.annotation.InternalApi;

/**
 * One version of what a key holds.
 *
 * @param value the caller must not change these bytes
 * @param flags 32 bits that belong to the client
 * @param expiresAtMillis milliseconds since 1970, or 0 for never
 * @param token for {@link Craq#cas}; positive, and never the same for two values of one key
 */
public record Item(byte[] value, int flags, long expiresAtMillis, long token) {
  /** The most that a value may have. */
  public static final int MAX_BYTES = 1 << 20;

  /** Gives a copy of this item the same end, as in a restore. */
  public Expiry expiry() {
    return expiresAtMillis == 0 ? Expiry.NEVER : new Expiry(expiresAtMillis, false);
  }

  @InternalApi
  public boolean isExpired(long nowMillis) {
    return expiresAtMillis != 0 && expiresAtMillis <= nowMillis;
  }

  @Override
  public String toString() {
    return "Item[" + value.length + " bytes, token " + token + "]";
  }
}
