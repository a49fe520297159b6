package dev.troupe.gfs.disk;

import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;

/** One file of the {@link Journal}. The lock of the {@link JournalSegments} guards it. */
final class JournalSegment {
  final long number;

  /** The replicas that have entries in it. */
  final NavigableSet<Long> handles = new TreeSet<>();

  /** Bytes of the entries that are durable. */
  long length;

  /** Whether it takes no more entries. */
  boolean closed;

  /** Entries whose changes are not in the replicas' files yet. */
  int unapplied;

  /** The handle at which a checkpoint that has failed goes on. */
  long syncedUpTo = Long.MIN_VALUE;

  /** When it was first seen as it is now, open or closed. */
  OptionalLong sinceNanos = OptionalLong.empty();

  JournalSegment(long number) {
    this.number = number;
  }

  String name() {
    return FileNames.of(number) + FileNames.SEGMENT;
  }

  void close() {
    if (!closed) {
      closed = true;
      sinceNanos = OptionalLong.empty();
    }
  }
}
