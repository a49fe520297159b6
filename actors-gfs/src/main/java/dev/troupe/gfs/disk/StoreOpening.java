package dev.troupe.gfs.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the replicas of a {@link ChunkStore} as the last process, or a crash, has left them. */
final class StoreOpening {

  /** So many replicas do not all have bad sectors. */
  private static final int SEVERAL = 4;

  private static final Logger LOGGER = LoggerFactory.getLogger(StoreOpening.class);

  private final ChunkStore store;
  private final ChunkFiles files;
  private final JournalRecovery recovery;

  StoreOpening(ChunkStore store, JournalLimits limits) {
    this.store = store;
    this.files = store.files;
    this.recovery = new JournalRecovery(store, limits);
  }

  List<StoredReplica> open() throws IOException {
    List<String> all = files.list();
    all.stream().filter(FileNames::isUnfinished).forEach(this::deleteLeftover);
    store.tornMarks.found(all);
    store.journal = recovery.open(all);
    if (!FileNames.numbers(all, FileNames.SEGMENT).isEmpty()) {
      for (long handle : store.journal.unreplayed()) {
        replayOrLeave(handle);
      }
      all = files.list();
    }
    List<StoredReplica> found = loadAll(all);
    if (found.size() >= SEVERAL && found.stream().allMatch(StoredReplica::isUnreadable)) {
      throw new IOException(
          "none of the "
              + found.size()
              + " replicas can be read, so check the disk and who owns the files: "
              + found.get(0).damage());
    }
    files.syncFolder(); // The process before may have been killed between a name and its sync.
    found.stream().filter(replica -> replica.damage() != null).forEach(StoredReplica::logDamage);
    return found;
  }

  private void deleteLeftover(String file) {
    try {
      files.delete(file);
    } catch (IOException failed) {
      LOGGER.warn("{} is not needed, and cannot be deleted: {}", file, failed.toString());
    }
  }

  private void replayOrLeave(long handle) throws IOException {
    try {
      replay(handle);
    } catch (DamagedException failed) {
      // The replica is loaded as unreadable.
    }
  }

  private void replay(long handle) throws IOException {
    try {
      store.journal.replay(handle, () -> store.tornMarks.add(List.of(handle)));
    } catch (IOException failed) {
      if (ReadErrors.isExcused(failed)) {
        throw failed;
      }
      files.checkFolder();
      throw DamagedException.notReplayed(failed);
    }
  }

  private List<StoredReplica> loadAll(List<String> all) throws IOException {
    NavigableSet<Long> handles = FileNames.numbers(all, FileNames.DATA, FileNames.LOG);
    for (long handle : handles) {
      if (Collections.binarySearch(all, FileNames.data(handle)) < 0) {
        files.create(FileNames.data(handle));
      }
    }
    handles.addAll(store.journal.unreplayed());
    List<StoredReplica> found = new ArrayList<>();
    for (long handle : handles) {
      StoredReplica replica = load(handle);
      boolean noLog = replica.damage() != null && !replica.isUnreadable() && replica.version() == 0;
      if (noLog && files.length(FileNames.data(handle)) == 0) {
        store.deleteFiles(replica.files); // Its making was cut short, so nobody was told of it.
      } else {
        found.add(replica);
      }
    }
    return found;
  }

  /** Finds one replica. Until its entries are replayed it is unreadable, and has version 0. */
  StoredReplica load(long handle) throws IOException {
    ReplicaFiles replica = new ReplicaFiles(store, handle);
    try {
      replica.unnamed = store.journal.holds(handle);
      replay(handle);
      replica.load();
      return new StoredReplica(replica, null);
    } catch (DamagedException damaged) {
      return new StoredReplica(replica, damaged);
    }
  }
}
