package dev.troupe.gfs;

import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * How a chunkserver stands, for people and for metrics.
 *
 * @param state registering, serving, draining, or unable to read its folder
 * @param master the node of the master that it knows; empty if none
 * @param replicas how many it holds
 * @param damaged how many of them fail their checksums or cannot be read
 * @param usedBytes of all replicas
 * @param freeBytes that new chunks may take
 * @param bufferedBytes in memory for all that is under way
 * @param leases chunks of which it is the primary
 * @param reads answered since its start
 * @param readBytes the same in bytes
 * @param writes ordered as primary since its start
 * @param writtenBytes the same in bytes
 * @param disks all of them, failed ones too
 * @param scrubbing of idle replicas (§5.2)
 */
public record ChunkServerStatus(
    String state,
    String master,
    int replicas,
    int damaged,
    long usedBytes,
    long freeBytes,
    long bufferedBytes,
    int leases,
    long reads,
    long readBytes,
    long writes,
    long writtenBytes,
    List<Disk> disks,
    Scrubbing scrubbing) {

  /**
   * One disk.
   *
   * @param folder its name
   * @param failed whether the chunkserver goes on without it
   * @param failure what was wrong when it was last tried; empty if nothing
   * @param usedBytes of its replicas
   * @param freeBytes that new chunks may take
   * @param journalBytes the size of its journal
   */
  public record Disk(
      String folder,
      boolean failed,
      String failure,
      long usedBytes,
      long freeBytes,
      long journalBytes) {}

  /**
   * How far the check of all replicas is.
   *
   * @param bytes that it has checked since the chunkserver's start
   * @param damaged replicas that it has found damaged since then
   * @param passes over all replicas that it has finished, before that start too
   * @param passMillis for how long the current pass has run; 0 between two
   */
  public record Scrubbing(long bytes, long damaged, long passes, long passMillis) {
    private static final Scrubbing NONE = new Scrubbing(0, 0, 0, 0);
  }

  /** The state while its folder as a whole cannot be read. */
  @InternalApi public static final String WITHOUT_FOLDER = "unable to read its folder";

  /** Before it has looked at its disk. */
  public static final ChunkServerStatus STARTING =
      new ChunkServerStatus(
          "starting", "", 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, List.of(), Scrubbing.NONE);

  @InternalApi
  public static ChunkServerStatus withoutFolder(List<Disk> disks) {
    return new ChunkServerStatus(
        WITHOUT_FOLDER, "", 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, disks, Scrubbing.NONE);
  }
}
