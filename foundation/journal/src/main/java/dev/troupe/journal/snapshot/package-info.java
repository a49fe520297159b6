/** Snapshots as files. Begin at {@code SnapshotFolder}. */
package dev.troupe.journal.snapshot;
