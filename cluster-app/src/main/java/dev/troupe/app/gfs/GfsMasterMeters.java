package dev.troupe.app.gfs;

import dev.troupe.app.metrics.Meters;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.MasterStatus.ChunkServerStatus;
import dev.troupe.gfs.Retirement;
import dev.troupe.gfs.cluster.GfsNode;
import io.micrometer.core.instrument.MeterRegistry;

/** What the master of GFS knows of the whole file system. */
final class GfsMasterMeters {

  private GfsMasterMeters() {}

  static void bind(MeterRegistry registry, GfsNode gfs) {
    var meters = new Meters<>(registry, "troupe.gfs.master.", gfs::masterStatus);
    meters.gauge("files", "Files that have a path", MasterStatus::files);
    meters.gauge(
        "chunks",
        "Chunks of all files, including drafts and recently deleted files",
        MasterStatus::chunks);
    meters.gauge(
        "chunks.below",
        "Chunks with too few replicas, lost or not",
        MasterStatus::chunksBelowReplication);
    meters.gauge(
        "chunks.lost", "Chunks of which no good replica is left", MasterStatus::chunksLost);
    meters.gauge(
        "chunks.underreplicated",
        "Chunks with too few replicas that are not lost",
        MasterStatus::chunksUnderReplicated);
    meters.gauge(
        "chunks.retiring",
        "Chunks that retiring chunkservers have still to hand over",
        now -> now.retiring().stream().mapToLong(Retirement::chunks).sum());
    meters.gauge("copies", "Copies of chunks in progress", MasterStatus::copies);
    meters.gauge(
        "requests.waiting", "Requests that wait for the master", MasterStatus::waitingRequests);
    meters.gauge(
        "chunkservers",
        "Chunkservers whose heartbeats arrive",
        now -> now.chunkServers().stream().filter(ChunkServerStatus::alive).count());
  }
}
