package dev.troupe.replicated.machine;

import java.util.function.BiPredicate;

/**
 * The sorted map in which a member keeps the group's state. Keys are compared as unsigned bytes. A
 * disk that fails throws {@link java.io.UncheckedIOException}.
 */
public interface KeyValueStore {

  /** Null if there is no such key. */
  byte[] get(byte[] key);

  /** Adds or replaces. */
  void put(byte[] key, byte[] value);

  /** The key need not be there. */
  void delete(byte[] key);

  /** From {@code from} on, and before {@code to}. */
  void deleteRange(byte[] from, byte[] to);

  /** Shows the keys and values of such a range in order, until the visitor returns false. */
  void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor);
}
