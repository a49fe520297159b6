package dev.troupe.gfs;

import dev.troupe.net.Address;
import java.time.Duration;
import java.util.List;

/** When a lease can be handed on, and when a chunk may move to a new version (§3.1). */
final class LeaseRules {

  private LeaseRules() {}

  /**
   * Whether a client that asks is sent to this lease's primary.
   *
   * @param failedVersion with which the client got nowhere
   */
  static boolean isGood(
      HeldLease lease, long failedVersion, MasterServers servers, Duration heartbeat, long nanos) {
    boolean lasts = !lease.isOver(nanos + heartbeat.multipliedBy(2).toNanos());
    return lasts
        && lease.version() != failedVersion
        && !lease.replicas().isEmpty()
        && lease.replicas().stream().allMatch(replica -> isAlive(replica, servers, nanos));
  }

  private static boolean isAlive(Address replica, MasterServers servers, long nanos) {
    MasterServer server = servers.get(replica.node());
    return server != null && !servers.isSuspected(server, nanos);
  }

  /** Whether its primary has asked for it lately: then somebody writes to the chunk. */
  static boolean isInUse(HeldLease lease, GfsSettings settings, long nanos) {
    long extendedNanos = lease.endNanos() - settings.lease().toNanos();
    return nanos - extendedNanos <= settings.heartbeat().multipliedBy(3).toNanos();
  }

  /** Whether a chunkserver that says so can hold a lease that this master did not grant. */
  static boolean isOfFormerMaster(MasterChunk chunk, MasterServer server) {
    ReplicaReport replica = server.replica(chunk.handle());
    return replica != null
        && chunk.raised() == chunk.settled()
        && replica.version() == chunk.settled();
  }

  /**
   * Whether it is known who has the chunk. A master that has just begun has not heard from all
   * chunkservers; a new version without the others would make their replicas stale.
   *
   * @param members that would have the new version
   */
  static boolean mayBegin(List<MasterServer> members, int replication, boolean justBegun) {
    return members.size() >= replication || !justBegun;
  }

  /**
   * How long a copy may take: many times what it should, for a busy disk is no broken one, and who
   * is dead is noticed by the heartbeats.
   */
  static long copyNanos(long length, long bytesPerSecond) {
    double seconds = 20.0 * length / bytesPerSecond;
    return (long) (seconds * Duration.ofSeconds(1).toNanos());
  }
}
