/** Keeps snapshots in files (§7). Begin at {@code SnapshotFiles}. */
package dev.troupe.raft.snapshot;
