package dev.troupe.aurora.engine;

import dev.troupe.aurora.scratch.Scratch;

/** A file that SQLite sees. Its methods may block, and fail with a RuntimeException. */
public interface DatabaseFile {
  /** In bytes. */
  long size();

  /** Fills the start of the array with bytes that lie within the size. */
  void read(long position, byte[] into, int length);

  /** Writes bytes, and grows the file if they end beyond it. */
  default void write(long position, byte[] bytes) {
    throw new UnsupportedOperationException("the file is read only");
  }

  /** The space for the temporary files beside it. */
  default Scratch scratch() {
    return Scratch.onHeap();
  }

  /** Sets the size. */
  default void truncate(long size) {
    throw new UnsupportedOperationException("the file is read only");
  }
}
