package dev.troupe.gfs;

import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * How the file system is, for people and metrics.
 *
 * @param active whether the master answers; it does not while it reads its operation log
 * @param files that have a path
 * @param folders without the root
 * @param chunks of all files, also of drafts and of deleted files that are not forgotten yet
 * @param chunksBelowReplication that have fewer replicas than they should: the under-replicated and
 *     the lost ones. Replicas on retiring chunkservers do not count
 * @param copies of chunks that are being made
 * @param waitingRequests of clients, for the master
 * @param chunkServers that are registered, by name
 * @param chunksUnderReplicated that have too few replicas, and are not lost
 * @param chunksLost of files that have a path: no chunkserver has a good replica, or has had one
 *     within {@code missing-after}
 * @param lostFiles the first ten paths of files with lost chunks
 * @param awaitsReports whether it is too early to say that no chunk is lost
 * @param retiring chunkservers that hand over their chunks or have done so, by name
 * @param full whether the master refuses further names or chunks
 * @param unknownReplicas kept on the chunkservers, of chunks that the master's journal has never
 *     had
 */
public record MasterStatus(
    boolean active,
    int files,
    int folders,
    int chunks,
    int chunksBelowReplication,
    int copies,
    int waitingRequests,
    List<ChunkServerStatus> chunkServers,
    int chunksUnderReplicated,
    int chunksLost,
    List<String> lostFiles,
    boolean awaitsReports,
    List<Retirement> retiring,
    boolean full,
    int unknownReplicas) {

  /**
   * One chunkserver.
   *
   * @param alive whether its heartbeats come
   * @param replicas how many it has
   */
  public record ChunkServerStatus(
      String node, String rack, boolean alive, int replicas, long usedBytes, long freeBytes) {}

  /** Before the master has read its operation log. */
  public static final MasterStatus RECOVERING =
      new MasterStatus(
          false, 0, 0, 0, 0, 0, 0, List.of(), 0, 0, List.of(), true, List.of(), false, 0);

  @InternalApi
  public MasterStatus recovering() {
    return with(false, waitingRequests);
  }

  @InternalApi
  public MasterStatus waiting(int requests) {
    return with(active, requests);
  }

  private MasterStatus with(boolean isActive, int requests) {
    return new MasterStatus(
        isActive,
        files,
        folders,
        chunks,
        chunksBelowReplication,
        copies,
        requests,
        chunkServers,
        chunksUnderReplicated,
        chunksLost,
        lostFiles,
        awaitsReports,
        retiring,
        full,
        unknownReplicas);
  }
}
