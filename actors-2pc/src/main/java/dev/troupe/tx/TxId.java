package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;

/**
 * Names one attempt of a transaction. The smaller id is the older, and wins a conflict; a
 * transaction keeps its age over its attempts, so it does not starve.
 */
public record TxId(long bornMillis, long random, int attempt)
    implements KryoMessage, Comparable<TxId> {

  /** Reads what {@link #toString} wrote, or throws an {@link IllegalArgumentException}. */
  public static TxId parse(String text) {
    String[] parts = text.strip().split("-", -1);
    if (parts.length != 3) {
      throw new IllegalArgumentException("not the id of a transaction: '" + text + "'");
    }
    return new TxId(
        Long.parseUnsignedLong(parts[0], 16),
        Long.parseUnsignedLong(parts[1], 16),
        Integer.parseInt(parts[2]));
  }

  TxId nextAttempt() {
    return new TxId(bornMillis, random, attempt + 1);
  }

  /** A later attempt wins against what is left of an earlier one. */
  @Override
  public int compareTo(TxId other) {
    if (bornMillis != other.bornMillis) {
      return Long.compare(bornMillis, other.bornMillis);
    }
    return random != other.random
        ? Long.compare(random, other.random)
        : Integer.compare(other.attempt, attempt);
  }

  @Override
  public String toString() {
    return Long.toHexString(bornMillis) + "-" + Long.toHexString(random) + "-" + attempt;
  }
}
