package dev.troupe.aurora.volume.storage;

import java.util.function.BiPredicate;

/**
 * A node's sorted bytes on disk, for all its segments. Any thread may call, and any call may throw
 * {@link java.io.UncheckedIOException}.
 */
public interface Store {
  /** Null if there is none, and no bytes if the store finds them damaged. */
  byte[] get(byte[] key);

  /** A crash may lose an unsynced write, and then loses all later ones. */
  void put(byte[] key, byte[] value, boolean sync);

  /** Deletes the keys from one to below another, without a sync. */
  void clear(byte[] from, byte[] to);

  /** Visits the keys from one to below another, in order, while the visitor says true. */
  void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor);

  /** Whether it takes writes at all. The writer stops the growth of the database before that. */
  boolean hasSpaceToShrink();

  void close();
}
