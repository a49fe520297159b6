package dev.troupe.app.gfs;

import dev.troupe.app.metrics.Meters;
import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.cluster.GfsNode;
import io.micrometer.core.instrument.MeterRegistry;

/** What a node's chunkserver measures. */
final class GfsMeters {

  private GfsMeters() {}

  static void bind(MeterRegistry registry, GfsNode gfs, int maxReplicas) {
    var meters =
        new Meters<>(
            registry,
            "troupe.gfs.",
            () -> gfs.chunkServerStatus().orElse(ChunkServerStatus.STARTING));
    meters.gauge("replicas", "Replicas on this chunkserver", ChunkServerStatus::replicas);
    meters.gauge("replicas.limit", "Replicas that its heap allows", now -> maxReplicas);
    meters.gauge(
        "replicas.damaged",
        "Replicas that fail their checksums or cannot be read",
        ChunkServerStatus::damaged);
    meters.gauge("leases", "Chunks whose primary is this chunkserver", ChunkServerStatus::leases);
    meters.gauge("used.bytes", "Size of this chunkserver's replicas", ChunkServerStatus::usedBytes);
    meters.gauge("free.bytes", "Disk space left for new chunks", ChunkServerStatus::freeBytes);
    meters.gauge(
        "buffered.bytes", "Memory held by transfers in progress", ChunkServerStatus::bufferedBytes);
    meters.count("reads", "Reads that this chunkserver answered", ChunkServerStatus::reads);
    meters.count("read.bytes", "Bytes of answered reads", ChunkServerStatus::readBytes);
    meters.count("writes", "Mutations ordered as primary", ChunkServerStatus::writes);
    meters.count(
        "written.bytes", "Bytes of mutations ordered as primary", ChunkServerStatus::writtenBytes);
    bindDisks(meters);
  }

  private static void bindDisks(Meters<ChunkServerStatus> meters) {
    meters.gauge(
        "disks.failed",
        "Disks without which this chunkserver goes on",
        now -> now.disks().stream().filter(ChunkServerStatus.Disk::failed).count());
    meters.gauge(
        "journal.bytes",
        "Size of the journals of this chunkserver's disks",
        now -> now.disks().stream().mapToLong(ChunkServerStatus.Disk::journalBytes).sum());
    meters.count("scrub.bytes", "Bytes that scrubbing has checked", now -> now.scrubbing().bytes());
    meters.count(
        "scrub.damaged",
        "Replicas that scrubbing has found damaged",
        now -> now.scrubbing().damaged());
    meters.gauge(
        "scrub.passes",
        "Finished passes over all replicas, before the last start too",
        now -> now.scrubbing().passes());
    meters.gauge(
        "scrub.pass.seconds",
        "How long the current pass has run; 0 between two",
        now -> (double) (now.scrubbing().passMillis() / 1_000));
  }
}
