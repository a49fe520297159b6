package dev.troupe.gfs.disk;

import java.time.Duration;
import org.apache.pekko.annotation.InternalApi;

/**
 * How a disk uses its journal.
 *
 * @param bytes from this size on it takes no more changes until a checkpoint has made space
 * @param smallAppend the data of appends up to this size are in the journal too
 * @param checkpointAfter how long changes stay in it while there is space
 */
@InternalApi
public record JournalLimits(long bytes, int smallAppend, Duration checkpointAfter) {

  /** Each change syncs the files of its replica. */
  public static final JournalLimits OFF = new JournalLimits(0, 0, Duration.ZERO);
}
