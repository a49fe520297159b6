package dev.troupe.frangipani;

import java.time.Duration;
import org.apache.pekko.annotation.InternalApi;

/** {@code troupe.frangipani.workstation}; {@code reference.conf} explains each value. */
public record WorkstationSettings(
    long cache,
    int maxLocks,
    Duration writeBehind,
    Duration timeLimit,
    int maxCalls,
    Duration exitGrace,
    Duration closeBehind,
    boolean syncClose,
    String rescueFolder) {

  /** What one workstation may take of the heap. */
  public long heapBytes() {
    return cache + 400L * maxLocks;
  }

  @InternalApi
  public long dirtyLimit() {
    return Math.min(cache / 4, 64 << 20);
  }

  /**
   * Of the bytes of files in one log record: they are written twice, and a recoverer reads them.
   */
  @InternalApi
  public long loggedLimit() {
    return Math.min(dirtyLimit(), 2 << 20);
  }
}
