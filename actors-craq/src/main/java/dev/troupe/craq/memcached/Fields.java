package dev.troupe.craq.memcached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.craq.Expiry;
import dev.troupe.craq.Key;

/** Parses the keys and numbers of command lines, or throws a {@link Refusal}. */
final class Fields {
  private static final long UINT_RANGE = 1L << 32;

  /**
   * pylibmc sends a negative time as an unsigned one, and Django's timeout 0 is -1. memcached takes
   * every date from 2038 on for negative; here only those from late 2101 on are.
   */
  private static final long FIRST_NEGATIVE = UINT_RANGE - (1 << 27);

  private Fields() {}

  static Key key(String word) {
    if (word.length() > Key.MAX_BYTES) {
      throw Refusal.malformed(Lines.BAD_FORMAT);
    }
    return new Key(word.getBytes(ISO_8859_1));
  }

  /** Of a value; negative if the word is none. */
  static int length(String word) {
    try {
      int length = Integer.parseInt(word);
      return length > Integer.MAX_VALUE - 2 ? -1 : length;
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  static int flags(String word) {
    long flags = unsigned(word, Lines.BAD_FORMAT);
    if (Long.compareUnsigned(flags, UINT_RANGE) >= 0) {
      throw Refusal.beyondLimit("CLIENT_ERROR flags have more than 32 bits");
    }
    return (int) flags;
  }

  static Expiry expiry(String word, String error) {
    return Request.expiry(exptime(word, error));
  }

  static long exptime(String word, String error) {
    long seconds;
    try {
      seconds = Long.parseLong(word);
    } catch (NumberFormatException e) {
      throw Refusal.malformed(error);
    }
    if (seconds >= UINT_RANGE || seconds <= -UINT_RANGE) {
      throw Refusal.beyondLimit("CLIENT_ERROR exptime has more than 32 bits");
    }
    return seconds >= FIRST_NEGATIVE ? seconds - UINT_RANGE : seconds;
  }

  static long unsigned(String word, String error) {
    try {
      return Long.parseUnsignedLong(word);
    } catch (NumberFormatException e) {
      throw Refusal.malformed(error);
    }
  }
}
