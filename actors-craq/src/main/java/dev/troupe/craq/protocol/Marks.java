package dev.troupe.craq.protocol;

import dev.troupe.craq.Item;

/**
 * Keeps an item's two marks for recaching in the highest bits of its token. So they are stored,
 * forwarded and compared with the token.
 */
public final class Marks {
  public static final long STALE = 1L << 62;
  public static final long CLAIMED = 1L << 61;

  private Marks() {}

  /** Whether the item is invalidated, and served only until a client stores it anew. */
  public static boolean isStale(Item item) {
    return (item.token() & STALE) != 0;
  }

  /** Whether a client has won the right to store it anew. */
  public static boolean isClaimed(Item item) {
    return (item.token() & CLAIMED) != 0;
  }

  /** Whether it is stale, or only stands in for a value that a client is computing. */
  public static boolean awaitsValue(Item item) {
    return isStale(item) || (isClaimed(item) && item.value().length == 0);
  }

  /** The token without marks: the number of the write that has made the version. */
  public static long version(long token) {
    return token & ~(STALE | CLAIMED);
  }
}
