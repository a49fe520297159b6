package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.disk.JournalEntry.Kind;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Syncs the files of replicas. Linux reports a failure to write pages only once and then takes them
 * for written, so a second sync would succeed without them. After a failure the file is therefore
 * written again first: in place, since readers go on.
 */
final class ReplicaSyncs {
  /** Many more than a disk has threads, so that replicas seldom wait for each other. */
  private static final int LOCKS = 1_021;

  private final ChunkFiles files;
  private final JournalSegments segments;
  private final Object[] locks = Stream.generate(Object::new).limit(LOCKS).toArray();

  /** The files whose last sync has failed. */
  private final Set<String> doubted = ConcurrentHashMap.newKeySet();

  ReplicaSyncs(ChunkFiles files, JournalSegments segments) {
    this.files = files;
    this.segments = segments;
  }

  /** Runs a step while no other thread syncs or rewrites the replica. */
  void alone(long handle, Journal.Step step) throws IOException {
    synchronized (locks[Math.floorMod(handle, LOCKS)]) {
      step.run();
    }
  }

  void sync(long handle, String file) throws IOException {
    // Of two syncs at once, only one would hear of a failure.
    alone(handle, () -> syncAlone(handle, file));
  }

  private void syncAlone(long handle, String file) throws IOException {
    if (doubted.contains(file)) {
      rewriteFromCache(file, files.length(file));
      rewriteFromJournal(handle, file);
    }
    try {
      files.sync(file);
      doubted.remove(file);
    } catch (DamagedException | FileSystemException notOpened) {
      throw notOpened;
    } catch (IOException failed) {
      doubted.add(file); // A full disk loses pages too, and an interrupt hides the result.
      throw failed;
    }
  }

  void deleted(ReplicaFiles replica) {
    doubted.remove(replica.data());
    doubted.remove(replica.log());
  }

  /** Makes the next sync write the file up to that length. */
  void rewriteFromCache(String file, long length) throws IOException {
    for (long at = 0; at < length; at += GfsLimits.PIECE) {
      files.overwrite(file, at, files.read(file, at, (int) Math.min(GfsLimits.PIECE, length - at)));
    }
  }

  /** The cache may have dropped the pages since the failure. */
  private void rewriteFromJournal(long handle, String file) throws IOException {
    for (JournalEntry entry : entriesOf(handle)) {
      if (file.equals(FileNames.log(handle))) {
        overwrite(file, entry.logAt(), entry.log());
      } else if (file.equals(FileNames.data(handle))) {
        overwrite(file, entry.dataAt(), read(entry.segment(), entry.position(), entry.dataBytes()));
      }
    }
  }

  private void overwrite(String file, long at, byte[] bytes) throws IOException {
    // The last entry's own thread may still be about to append it.
    if (at + bytes.length <= files.length(file)) {
      files.overwrite(file, at, bytes);
    }
  }

  private List<JournalEntry> entriesOf(long handle) throws IOException {
    List<JournalEntry> entries = new ArrayList<>();
    if (segments.holds(handle)) {
      for (Map.Entry<String, Long> segment : segments.lengths()) {
        collect(handle, segment.getKey(), segment.getValue(), entries);
      }
    }
    return entries;
  }

  private void collect(long handle, String segment, long length, List<JournalEntry> entries)
      throws IOException {
    for (long at = 0; at < length; ) {
      JournalEntry entry = entryOrNull(segment, at);
      if (entry == null) {
        entries.clear(); // A lost entry may have made them void.
        return;
      }
      if (entry.handle() == handle) {
        entries.add(entry);
        if (entry.kind() == Kind.RELEASED) {
          entries.clear();
        }
      }
      at = entry.end();
    }
  }

  private JournalEntry entryOrNull(String segment, long at) throws IOException {
    try {
      return JournalEntry.read(segment, (offset, count) -> read(segment, offset, count), at);
    } catch (DamagedException notOfTheReplica) {
      return null;
    }
  }

  private byte[] read(String segment, long offset, int count) throws IOException {
    try {
      return files.read(segment, offset, count);
    } catch (DamagedException gone) {
      return new byte[0]; // A checkpoint has made its entries needless.
    }
  }
}
