package dev.troupe.gfs;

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
    long writtenBytes) {

  /** The state while its folder as a whole cannot be read. */
  static final String WITHOUT_FOLDER = "unable to read its folder";

  /** Before it has looked at its disk. */
  public static final ChunkServerStatus STARTING =
      new ChunkServerStatus("starting", "", 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
}
