package dev.troupe.frangipani.petal.store;

import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.Version;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** The versions on one server's disk. Methods block, and one thread calls at a time. */
public interface BlockStore extends AutoCloseable {
  /**
   * Opens the store: at the start, and again after each failure. It must refuse a disk that lacks a
   * write which was durable.
   */
  interface Opener {
    BlockStore open() throws IOException;
  }

  /** Drawn when the store was made. */
  long disk();

  /** Shows the versions of a range in order and without bytes, until the visitor returns false. */
  void scan(KeyRange range, Predicate<Version> visitor) throws IOException;

  /**
   * Null if the bytes fail their checksum or lie on a bad sector, or the key has another stamp. It
   * throws only what concerns the whole store.
   */
  byte[] read(Version version) throws IOException;

  /**
   * Atomic, and durable on return. No two versions have one key.
   *
   * @return the versions that these replace, without bytes
   */
  List<Version> write(Collection<Version> versions) throws IOException;

  /** The epoch of the map under which it has last written; 0 if that is not known. */
  default long epoch() {
    return 0;
  }

  /** The following writes belong to this epoch, which becomes durable with them. */
  default void enter(long epoch) {}

  /** Comes at each heartbeat, for work that need not hold up a write. */
  default void tick() throws IOException {}

  /** How many more bytes it can take. */
  long free() throws IOException;

  /** The part of {@link #free} that lies within its own files. */
  default long reusable() throws IOException {
    return 0;
  }

  @Override
  void close();
}
