package dev.troupe.gfs.disk;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Empty files that make replicas {@link StoredReplica#isTorn torn}. A replica whose entries in the
 * {@link Journal} are lost can be too short and look whole, and a new version would cut the chunk's
 * other replicas to its length.
 */
final class TornMarks {
  private final ChunkFiles files;
  private final Set<Long> marked = ConcurrentHashMap.newKeySet();

  TornMarks(ChunkFiles files) {
    this.files = files;
  }

  /** Takes those among the files of the folder. */
  void found(List<String> all) {
    marked.clear();
    marked.addAll(FileNames.numbers(all, FileNames.TORN));
  }

  boolean has(long handle) {
    return marked.contains(handle);
  }

  /** Marks replicas, durably. */
  void add(Collection<Long> handles) throws IOException {
    for (long handle : handles) {
      marked.add(handle);
      files.create(name(handle));
    }
    files.syncFolder();
  }

  /** A mark that a crash brings back costs only another version. */
  void remove(long handle) throws IOException {
    if (has(handle)) {
      files.delete(name(handle));
      marked.remove(handle);
    }
  }

  private static String name(long handle) {
    return FileNames.of(handle) + FileNames.TORN;
  }
}
