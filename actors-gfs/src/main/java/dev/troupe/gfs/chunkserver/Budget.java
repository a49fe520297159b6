package dev.troupe.gfs.chunkserver;

/** The bytes that a chunkserver may hold in memory for all that is under way. */
final class Budget {
  private final long max;
  private long used;

  Budget(long max) {
    this.max = max;
  }

  /** Takes so many bytes, if there are as many left. */
  boolean take(long bytes) {
    if (used + bytes > max) {
      return false;
    }
    used += bytes;
    return true;
  }

  void give(long bytes) {
    used -= bytes;
  }

  long used() {
    return used;
  }
}
