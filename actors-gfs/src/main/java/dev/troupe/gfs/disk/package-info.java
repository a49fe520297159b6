/**
 * Replicas of chunks on a chunkserver's disk (§2.5, §5.2). docs/internals/gfs-chunkserver.md
 * describes the format.
 *
 * <p>Reading order: {@link dev.troupe.gfs.disk.ChunkStore} has all replicas, {@link
 * dev.troupe.gfs.disk.StoredReplica} is one of them, {@link dev.troupe.gfs.disk.Extent} its length
 * and checksums, {@link dev.troupe.gfs.disk.ReplicaLog} how these lie in a file, {@link
 * dev.troupe.gfs.disk.Journal} how the changes of many replicas share a sync, {@link
 * dev.troupe.gfs.disk.ChunkFiles} what is asked of the file system, {@link
 * dev.troupe.gfs.disk.ReadErrors} which of its errors are damage. Everything here blocks.
 */
package dev.troupe.gfs.disk;
