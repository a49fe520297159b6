/** The keys as bytes with checksums, for snapshots and backups. */
package dev.troupe.raft.kv.snapshot;
