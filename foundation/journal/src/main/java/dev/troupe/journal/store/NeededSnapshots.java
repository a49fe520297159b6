package dev.troupe.journal.store;

import dev.troupe.journal.DamagedJournalException;
import dev.troupe.journal.JournalException;
import dev.troupe.journal.JournalUnavailableException;
import dev.troupe.journal.disk.JournalLog;
import dev.troupe.journal.snapshot.SnapshotFolder;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.StoredEvent;
import dev.troupe.journal.stream.Streams;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Remembers in the journal which snapshot stood for events when they were deleted, so that a
 * recovery notices when it is gone. An actor may also delete events without any snapshot, or delete
 * its snapshots on purpose: then none is needed. Any thread may call.
 */
public final class NeededSnapshots {
  private static final long WAIT_SECONDS = 120;

  private final EventStore store;
  private final SnapshotFolder folder;
  private final Set<SnapshotFolder.Entry> beingDeleted = new HashSet<>();
  private final Set<String> notLoaded = ConcurrentHashMap.newKeySet();

  /** Only a snapshot has the events up to {@code upTo}; this one had them. */
  private record Need(long upTo, Path file) {}

  public NeededSnapshots(EventStore store, SnapshotFolder folder) {
    this.store = store;
    this.folder = folder;
  }

  /** Deletes events, and notes the latest snapshot in the same frame. */
  public synchronized CompletableFuture<Void> deleteEvents(String persistenceId, long to) {
    List<SnapshotFolder.Entry> kept = kept(persistenceId);
    if (kept.isEmpty()) {
      return store.deleteTo(persistenceId, to);
    }
    return store.submit(
        List.of(
            forget(persistenceId),
            Operation.Write.next(Streams.neededSnapshot(persistenceId), kept.get(0).asNeeded()),
            Operation.Delete.of(persistenceId, to)));
  }

  /** Deletes snapshots as their actor asks, the latest first; blocks. */
  public void deleteSnapshots(String persistenceId, List<SnapshotFolder.Entry> entries)
      throws IOException {
    if (entries.isEmpty()) {
      return;
    }
    synchronized (this) {
      beingDeleted.addAll(entries);
    }
    try {
      List<SnapshotFolder.Entry> kept = kept(persistenceId);
      // Older ones go without the journal, which may be waiting for just this room.
      if (kept.isEmpty() || kept.get(0).sequence() < entries.get(0).sequence()) {
        forgetIfAmong(persistenceId, entries);
      }
      folder.delete(persistenceId, entries);
    } finally {
      synchronized (this) {
        entries.forEach(beingDeleted::remove);
      }
    }
  }

  private void forgetIfAmong(String persistenceId, List<SnapshotFolder.Entry> entries) {
    await(store.submit(List.of())); // a delete of events may be under way that counts on them
    Need need = need(persistenceId);
    if (need != null
        && covering(need, entries) != null
        && covering(need, kept(persistenceId)) == null) {
      await(store.submit(List.of(forget(persistenceId))));
    }
  }

  /**
   * Judges a recovery that has its state up to {@code known}; blocks.
   *
   * @throws DamagedJournalException if later events are deleted, and their snapshot is gone
   */
  public void check(String persistenceId, long known) {
    Need need = need(persistenceId);
    if (need == null || need.upTo() <= known) {
      return;
    }
    SnapshotFolder.Entry there = covering(need, kept(persistenceId));
    if (there == null) {
      throw new DamagedJournalException(
          need.file(),
          -1,
          "the snapshot is missing, and the events of "
              + persistenceId
              + " up to "
              + need.upTo()
              + " were deleted after it was saved; put it back from a copy");
    }
    // An actor may pass a snapshot over by its own criteria, but not as snapshot-is-optional does.
    if (notLoaded.contains(persistenceId)) {
      throw new DamagedJournalException(
          there.file(),
          -1,
          "the snapshot could not be loaded, and the events of "
              + persistenceId
              + " up to "
              + need.upTo()
              + " are deleted");
    }
  }

  /** A load begins; until {@link #loaded} it counts as failed. */
  public void loading(String persistenceId) {
    notLoaded.add(persistenceId);
  }

  public void loaded(String persistenceId) {
    notLoaded.remove(persistenceId);
  }

  /** An actor may delete events while their snapshot is still being saved; blocks. */
  public void saved(String persistenceId) {
    try {
      await(store.submit(List.of()));
      long deleted = store.deleted(persistenceId);
      Need need = need(persistenceId);
      if (deleted > (need == null ? 0 : need.upTo())) {
        await(deleteEvents(persistenceId, deleted));
      }
    } catch (CompletionException | JournalException e) {
      JournalLog.needNotNoted(persistenceId, e); // the snapshot itself is safe
    }
  }

  /** A disk that hangs must not keep the snapshot store's threads for ever. */
  private static void await(CompletableFuture<Void> write) {
    write.copy().orTimeout(WAIT_SECONDS, TimeUnit.SECONDS).join();
  }

  private static Operation forget(String persistenceId) {
    return new Operation.Delete(Streams.neededSnapshot(persistenceId), Long.MAX_VALUE);
  }

  private Need need(String persistenceId) {
    List<StoredEvent> noted =
        store.page(Streams.neededSnapshot(persistenceId), 1, Long.MAX_VALUE, 1).entries();
    if (noted.isEmpty()) {
      return null;
    }
    ByteBuffer entry = ByteBuffer.wrap(noted.get(0).bytes());
    long sequence = entry.getLong();
    return new Need(
        Math.min(sequence, store.deleted(persistenceId)),
        folder.fileOf(persistenceId, sequence, entry.getLong()));
  }

  private static SnapshotFolder.Entry covering(Need need, List<SnapshotFolder.Entry> entries) {
    return entries.stream().filter(one -> one.sequence() >= need.upTo()).findFirst().orElse(null);
  }

  private synchronized List<SnapshotFolder.Entry> kept(String persistenceId) {
    try {
      return folder.list(persistenceId).stream()
          .filter(one -> !beingDeleted.contains(one))
          .toList();
    } catch (IOException e) {
      throw new JournalUnavailableException("could not list the snapshots of " + persistenceId, e);
    }
  }
}
