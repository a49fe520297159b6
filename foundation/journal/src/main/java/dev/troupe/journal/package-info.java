/**
 * A Pekko Persistence journal and snapshot store in one data folder.
 *
 * <p>An event is on disk (synced) before it is acknowledged, and all actors that write at the same
 * moment share one sync. In reading order: {@link dev.troupe.journal.JournalPlugin} takes what
 * Pekko hands it, {@code store.EventStore} queues it, {@code store.Committer} gathers what waits
 * into groups, {@code wal.WriteAhead} makes each group one synced frame, and {@code rocks.Tables}
 * holds what was made durable in RocksDB, from where it is replayed. {@code wal.SegmentReader}
 * judges the write-ahead files when the folder is opened: a torn tail is cut, damage in the middle
 * is refused.
 */
package dev.troupe.journal;
