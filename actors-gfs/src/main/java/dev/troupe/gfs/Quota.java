package dev.troupe.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/**
 * The quota of a folder, with its use. It belongs to the path, so it also holds for a folder that
 * is made there after the first was deleted or renamed.
 *
 * @param bytes the limit on the files' lengths, each times its replication; or {@link #NONE}
 * @param files the limit on files and folders, with the folder itself; or {@link #NONE}
 * @param usedBytes with what jobs and uploads have written for the folder, but not moved there yet
 * @param deletedBytes of what can be undeleted, which has the same limits for itself
 */
@Growing
public record Quota(
    String path,
    long bytes,
    long files,
    long usedBytes,
    long usedFiles,
    long deletedBytes,
    long deletedFiles)
    implements KryoMessage {

  /** No limit. */
  public static final long NONE = -1;

  /** Tells {@link Gfs#setQuota} to leave a limit as it is. */
  public static final long UNCHANGED = Long.MAX_VALUE;

  /** Tells {@link Gfs#setQuota} to take half of what the whole of GFS holds at the moment. */
  @InternalApi public static final long HALF = -2;

  /** The two things that a quota limits. */
  public enum Limit {
    /** See {@link Quota#bytes()}. */
    BYTES,
    /** See {@link Quota#files()}. */
    FILES
  }
}
