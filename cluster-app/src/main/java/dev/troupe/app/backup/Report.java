package dev.troupe.app.backup;

import java.time.Instant;

/**
 * What a run has found of one file system, or of another service, whose items or pages count as
 * files.
 *
 * @param taken when its snapshot was
 * @param bytes of all files
 * @param copied bytes that this run has written
 * @param lacking files that the backup could not read
 */
public record Report(Instant taken, long files, long bytes, long copied, long lacking) {
  public Report(Instant taken, long files, long bytes, long copied) {
    this(taken, files, bytes, copied, 0);
  }
}
