package dev.troupe.aurora.scratch;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import java.util.Optional;

/**
 * The space for one owner's temporary files. They begin on the heap, and return to it when the disk
 * is full, so that a DELETE can still make space. For one thread at a time.
 */
public final class Scratch {
  private static final long BEFORE_DISK = 4 << 20;

  final Optional<ScratchDisk> disk;
  private final long maxOnHeap;
  private long onHeap;

  /** Its files together never take more of the heap than so many bytes. */
  public Scratch(Optional<ScratchDisk> disk, long maxOnHeap) {
    this.disk = disk;
    this.maxOnHeap = maxOnHeap;
  }

  /** A small space without a disk. */
  public static Scratch onHeap() {
    return new Scratch(Optional.empty(), BEFORE_DISK);
  }

  boolean prefersHeap() {
    return onHeap < Math.min(BEFORE_DISK, maxOnHeap);
  }

  byte[] allocate(int bytes) {
    if (onHeap >= maxOnHeap) {
      throw new SqlException(
          Reason.TOO_LARGE,
          "the disk is full for the statement's temporary files: "
              + disk.map(ScratchDisk::limit).orElse("it may have none"));
    }
    onHeap += bytes;
    return new byte[bytes];
  }

  void release(long bytes) {
    onHeap -= bytes;
  }
}
