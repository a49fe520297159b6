package dev.troupe.shards;

import dev.troupe.kryo.KryoMessage;
import java.util.Arrays;

/**
 * A client's key, or the name of a session. Sessions are rows, so they move and commit as keys do.
 */
record RowKey(boolean session, byte[] bytes) implements KryoMessage, Comparable<RowKey> {
  static RowKey of(byte[] key) {
    return new RowKey(false, key);
  }

  int shard() {
    return Shards.of(bytes);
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
