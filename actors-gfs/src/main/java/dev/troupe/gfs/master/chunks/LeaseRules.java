package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.FileRules;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.SnapshotRules;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Decides when a lease can be granted, and when a chunk may move to a new version (§3.1). */
public final class LeaseRules {

  private LeaseRules() {}

  /** Chooses the primary among the replicas, which take turns by chunk and by version. */
  public static Address primary(long handle, long version, List<Address> replicas) {
    List<Address> byName = replicas.stream().sorted(Comparator.comparing(Address::node)).toList();
    return byName.get(Lease.primaryRank(handle, version, byName.size()));
  }

  /**
   * Why a client gets no lease; empty if it may get one.
   *
   * @param closed whether the file waits for its leases to end
   */
  public static Optional<Refused> refusal(Namespace names, AskLease ask, boolean closed) {
    Optional<Refused> gone = FileRules.isGone(names, ask);
    if (gone.isPresent()) {
      return gone;
    }
    if (closed) {
      String text = "the file is being deleted, renamed or copied";
      return Optional.of(new Refused(ask.id(), Refusal.NOT_YET, text));
    }
    FileEntry file = names.file(ask.fileId());
    int next = file.isPack() ? 0 : file.chunks().size() - (SnapshotRules.needsCopy(file) ? 1 : 0);
    if (!file.isOpen() || ask.chunk() < 0 || ask.chunk() > next) {
      String text =
          file.isOpen()
              ? "chunk " + ask.chunk() + " is not the next one"
              : "a published file is never changed";
      return Optional.of(new Refused(ask.id(), Refusal.BAD_REQUEST, text));
    }
    return Optional.empty();
  }

  /**
   * Whether a client that asks is sent to this lease's primary.
   *
   * @param failedVersion with which the client got nowhere
   */
  static boolean isGood(
      HeldLease lease, long failedVersion, Servers servers, Duration heartbeat, long nanos) {
    boolean lasts = !lease.isOver(nanos + heartbeat.multipliedBy(2).toNanos());
    return lasts
        && lease.version() != failedVersion
        && !lease.replicas().isEmpty()
        && lease.replicas().stream().allMatch(replica -> servers.isHeard(replica.node(), nanos));
  }

  /** Whether its primary has asked for it lately: then somebody writes to the chunk. */
  static boolean isInUse(HeldLease lease, GfsSettings settings, long nanos) {
    long extendedNanos = lease.endNanos() - settings.lease().toNanos();
    return nanos - extendedNanos <= settings.heartbeat().multipliedBy(3).toNanos();
  }

  /** Whether a chunkserver that says so can hold a lease that this master did not grant. */
  static boolean isOfFormerMaster(ChunkEntry chunk, Server server) {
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
  static boolean mayBegin(List<Server> members, int replication, boolean justBegun) {
    return members.size() >= replication || !justBegun;
  }

  /**
   * How long a copy may take: many times what it should, for a busy disk is no broken one, and who
   * is dead is noticed by the heartbeats.
   */
  public static long copyNanos(long length, long bytesPerSecond) {
    double seconds = 20.0 * length / bytesPerSecond;
    return (long) (seconds * Duration.ofSeconds(1).toNanos());
  }
}
