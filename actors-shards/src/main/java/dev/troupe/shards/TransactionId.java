package dev.troupe.shards;

import dev.troupe.kryo.KryoMessage;

/** A router draws a number for each series of its transactions, and counts them, one at a time. */
public record TransactionId(long router, long number) implements KryoMessage {
  @Override
  public String toString() {
    return Long.toHexString(router) + "-" + number;
  }
}
