package dev.troupe.shards.protocol;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.kv.Slots;
import dev.troupe.shards.Shards;
import java.util.Arrays;
import java.util.Set;

/**
 * A client's key, or the name of a session. Sessions are rows, so they move and commit as keys do.
 */
public record RowKey(boolean session, byte[] bytes) implements KryoMessage, Comparable<RowKey> {
  public static RowKey of(byte[] key) {
    return new RowKey(false, key);
  }

  public int shard() {
    return Shards.of(bytes);
  }

  /** True if it is a client's key in one of the slots. */
  public boolean isIn(Set<Integer> slots) {
    return !session && !slots.isEmpty() && slots.contains(Slots.of(bytes));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RowKey key && session == key.session && Arrays.equals(bytes, key.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public int compareTo(RowKey other) {
    return session == other.session
        ? Arrays.compare(bytes, other.bytes)
        : Boolean.compare(session, other.session);
  }
}
