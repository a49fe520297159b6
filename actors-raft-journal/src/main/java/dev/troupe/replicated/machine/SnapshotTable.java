package dev.troupe.replicated.machine;

import dev.troupe.replicated.Wire;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Blob;
import dev.troupe.replicated.protocol.GroupMessage.DeleteSnapshots;
import dev.troupe.replicated.protocol.GroupMessage.Done;
import dev.troupe.replicated.protocol.GroupMessage.FindSnapshots;
import dev.troupe.replicated.protocol.GroupMessage.SaveSnapshot;
import dev.troupe.replicated.protocol.GroupMessage.Snapshot;
import dev.troupe.replicated.protocol.GroupMessage.Snapshots;
import java.util.ArrayList;
import java.util.List;

/** The snapshots of actors: one for each sequence number, the latest first. */
final class SnapshotTable {
  private final KeyValueStore store;
  private final BlobTable blobs;

  SnapshotTable(KeyValueStore store, BlobTable blobs) {
    this.store = store;
    this.blobs = blobs;
  }

  GroupMessage save(SaveSnapshot save) {
    Blob blob = save.snapshot().blob();
    byte[] key = key(save.stream(), save.snapshot().sequence());
    Snapshot before = Wire.read(Snapshot.class, store.get(key));
    if (!blobs.finish(blob)) {
      return before != null && before.blob().equals(blob)
          ? new Done()
          : BlobTable.gone(blob.number());
    }
    if (before != null) {
      blobs.drop(before.blob());
    }
    store.put(key, Wire.bytes(save.snapshot()));
    return new Done();
  }

  Snapshots find(FindSnapshots find) {
    List<Snapshot> found = new ArrayList<>();
    long min = Math.max(0, find.minSequence());
    if (min <= find.maxSequence()) {
      store.scan(
          key(find.stream(), find.maxSequence()),
          key(find.stream(), min - 1),
          (key, value) -> {
            Snapshot next = Wire.read(Snapshot.class, value);
            if (next.timestamp() >= find.minTime() && next.timestamp() <= find.maxTime()) {
              found.add(next);
            }
            return found.size() < find.most();
          });
    }
    return new Snapshots(found);
  }

  /** Whether a snapshot has the effect of this event. */
  boolean covers(byte[] stream, long sequence) {
    return !find(new FindSnapshots(stream, sequence, Long.MAX_VALUE, 0, Long.MAX_VALUE, 1))
        .found()
        .isEmpty();
  }

  Done delete(DeleteSnapshots delete) {
    for (Snapshot snapshot : delete.snapshots()) {
      byte[] key = key(delete.stream(), snapshot.sequence());
      Snapshot there = Wire.read(Snapshot.class, store.get(key));
      if (there != null && there.blob().equals(snapshot.blob())) {
        store.delete(key);
        blobs.drop(there.blob());
      }
    }
    return new Done();
  }

  void deleteAll(byte[] stream) {
    FindSnapshots all =
        new FindSnapshots(
            stream, 0, Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE);
    delete(new DeleteSnapshots(stream, find(all).found()));
  }

  private static byte[] key(byte[] stream, long sequence) {
    return Table.SNAPSHOTS.key(stream, Long.MAX_VALUE - sequence);
  }
}
