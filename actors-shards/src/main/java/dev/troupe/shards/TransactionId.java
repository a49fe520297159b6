package dev.troupe.shards;

import dev.troupe.kryo.KryoMessage;

/** A router draws its own number at each start, and counts its transactions, one at a time. */
public record TransactionId(long router, long number) implements KryoMessage {
  @Override
  public String toString() {
    return Long.toHexString(router) + "-" + number;
  }
}
