package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;
import java.util.Comparator;

/**
 * Names one attempt of a transaction. The smaller id is the older, and wins a conflict; a
 * transaction keeps its age over its attempts, so it does not starve.
 */
public record TxId(long bornMillis, long random, int attempt)
    implements KryoMessage, Comparable<TxId> {

  /** A later attempt wins against what is left of an earlier one. */
  private static final Comparator<TxId> AGE =
      Comparator.comparingLong(TxId::bornMillis)
          .thenComparingLong(TxId::random)
          .thenComparingInt(id -> -id.attempt());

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

  @Override
  public int compareTo(TxId other) {
    return AGE.compare(this, other);
  }

  @Override
  public String toString() {
    return Long.toHexString(bornMillis) + "-" + Long.toHexString(random) + "-" + attempt;
  }
}
