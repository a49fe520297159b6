package dev.troupe.craq.protocol;

import dev.troupe.craq.Expiry;
import dev.troupe.craq.Key;

/**
 * What a client wants of a key. What its operation does not need is null or 0.
 *
 * @param expiry for a counter, null unless a missing one is to be made
 * @param token the one that the item must have
 */
public record Command(
    Op op, Key key, byte[] value, int flags, Expiry expiry, long delta, long initial, Long token) {

  public enum Op {
    GET,
    SET,
    ADD,
    REPLACE,
    APPEND,
    PREPEND,
    INCREMENT,
    DECREMENT,
    DELETE,
    TOUCH,
    GET_AND_TOUCH,
    FLUSH,
    VIVIFY,
    CLAIM,
    INVALIDATE,
    INCREMENT_AND_TOUCH,
    DECREMENT_AND_TOUCH
  }

  public static Command of(Op op, Key key, Expiry expiry) {
    return new Command(op, key, null, 0, expiry, 0, 0, null);
  }

  public boolean wantsItem() {
    return op == Op.GET || op == Op.GET_AND_TOUCH;
  }

  public int size() {
    return Write.OVERHEAD + (value == null ? 0 : value.length);
  }
}
