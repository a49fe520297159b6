package dev.troupe.craq.store;

import java.util.List;
import java.util.function.BiPredicate;

/**
 * A node's sorted bytes on disk, for all its chains. Any thread may call, and any call may throw
 * {@link java.io.UncheckedIOException}.
 */
public interface Store {
  /** What a crash may do to a write. */
  enum Durability {
    /** It may be lost until {@link #flush}, and then so are all later ones of this kind. */
    UNLOGGED,
    /** It may be lost until the next synced write. */
    LOGGED,
    SYNCED
  }

  /** A null value deletes the key. */
  record Row(byte[] key, byte[] value) {}

  /** Null if there is none. */
  byte[] get(byte[] key);

  /** Writes all rows or none. */
  void write(List<Row> rows, Durability durability);

  /** Deletes the keys from one to below another. */
  void clear(byte[] from, byte[] to, Durability durability);

  /** Visits the keys from one to below another, in order, while the visitor says true. */
  void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor);

  /** Makes all earlier writes durable, which may take seconds. */
  void flush();

  /** Gives the space of deleted and overwritten rows back, which may take hours. */
  void compact();

  /** Whether both its cap and its disk let it grow. */
  boolean hasSpace();

  /** Whether its disk lets it grow, as {@link #hasSpace} has last measured. */
  boolean hasSpaceOnDisk();

  void close();
}
