package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Turn;
import java.util.List;
import java.util.function.LongConsumer;

/** The chunks that had too few replicas when the master last looked at them. */
public final class UnderReplicatedChunks {
  private final HandleSet below = new HandleSet();
  private final HandleSet lost = new HandleSet();

  /** Without a replica, but it was too early to take them for lost. */
  private final HandleSet awaited = new HandleSet();

  private NamedFiles naming = new NamedFiles();
  private List<String> lostFiles = List.of();
  private boolean whole;

  /**
   * Counts a chunk of a file that is not deleted.
   *
   * @param good chunkservers whose replica has every acknowledged byte
   */
  void count(Turn turn, ChunkEntry chunk, FileEntry file, List<Server> good, Locations locations) {
    if (good.isEmpty() && file.isOutOfReach()) {
      forget(chunk.handle()); // Deleting a file ends the alarm about it.
      return;
    }
    // Nobody can read or delete a draft, so it raises no alarm.
    boolean none = good.isEmpty() && !file.isDraft();
    boolean isLost = none && !locations.awaitsReports(turn);
    below.set(chunk.handle(), locations.staying(turn, good).size() < file.replication());
    awaited.set(chunk.handle(), none && !isLost);
    lost.set(chunk.handle(), isLost);
    if (isLost) {
      naming.add(file);
    }
  }

  /** The chunk needs no replicas. */
  void forget(long handle) {
    below.remove(handle);
    awaited.remove(handle);
    lost.remove(handle);
  }

  /** Each chunk was looked at once. */
  void isWhole() {
    whole = true;
  }

  /** Has some of its chunks looked at again, others each time. */
  void recheck(int max, LongConsumer check) {
    for (int i = 0; i < max; i++) {
      if (!below.isEmpty()) {
        check.accept(below.next());
      }
      if (below.isAtEnd()) {
        below.rewind();
        lostFiles = naming.paths();
        naming = new NamedFiles();
        return;
      }
    }
  }

  /** Chunks with too few replicas, the lost ones among them. */
  public int below() {
    return below.size();
  }

  public int lost() {
    return lost.size();
  }

  public List<String> lostFiles() {
    if (lost.isEmpty()) {
      return List.of();
    }
    return lostFiles.isEmpty() ? naming.paths() : lostFiles;
  }

  /** Whether chunks may have no replica, and it is too early to take them for lost. */
  public boolean awaitsReports() {
    return !whole || !awaited.isEmpty();
  }
}
