package dev.troupe.gfs.disk;

import dev.troupe.gfs.disk.JournalEntry.Kind;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * Gives the files of one replica what a loss of power has taken from them, and the {@link Journal}
 * still has. It changes them only where they differ, so it can be interrupted and repeated.
 */
final class JournalReplay {
  private static final int MISSING = -1;

  private final ChunkFiles files;
  private boolean whole = true;

  private JournalReplay(ChunkFiles files) {
    this.files = files;
  }

  /**
   * Replays.
   *
   * @param entries those of one replica since it was last released, in their order
   * @return false if the files have lost bytes that came before the entries
   */
  static boolean run(ChunkFiles files, List<JournalEntry> entries) throws IOException {
    JournalReplay replay = new JournalReplay(files);
    replay.all(entries);
    return replay.whole;
  }

  private void all(List<JournalEntry> entries) throws IOException {
    JournalEntry first = entries.get(0);
    String data = FileNames.data(first.handle());
    String log = FileNames.log(first.handle());
    int synced = entries.stream().map(JournalEntry::kind).toList().lastIndexOf(Kind.DATA_SYNCED);
    boolean fromScratch = first.logAt() == 0 && synced < 0;
    if (!fromScratch && length(data) == MISSING && length(log) == MISSING) {
      return; // It was deleted.
    }
    // Before that entry the file's own bytes count: to rewrite them would cut off synced ones.
    for (JournalEntry entry : entries.subList(synced + 1, entries.size())) {
      put(data, entry.dataAt(), read(entry.segment(), entry.position(), entry.dataBytes()));
    }
    for (JournalEntry entry : entries) {
      put(log, entry.logAt(), entry.log());
    }
  }

  private void put(String file, long at, byte[] bytes) throws IOException {
    long length = length(file);
    if (length == MISSING && at == 0) {
      files.create(file);
      length = 0;
    }
    if (length < at) {
      whole = false;
    } else if (!Arrays.equals(read(file, at, bytes.length), bytes)) {
      files.truncate(file, at);
      files.append(file, at, bytes, bytes.length);
    } else {
      writeAgain(file, at, bytes);
    }
  }

  /**
   * After a failed sync of the last process they may be in the cache only: {@link ReplicaSyncs}.
   */
  private void writeAgain(String file, long at, byte[] bytes) throws IOException {
    try {
      files.overwrite(file, at, bytes);
    } catch (IOException failed) {
      // A full disk that copies on write must still start, to serve reads and to delete.
      if (!ReadErrors.isExcused(failed)) {
        throw failed;
      }
    }
  }

  private long length(String file) throws IOException {
    try {
      return ReadErrors.judged(files, file, () -> files.length(file));
    } catch (DamagedException damaged) {
      if (damaged.isUnreadable()) {
        throw damaged;
      }
      return MISSING;
    }
  }

  private byte[] read(String file, long offset, int count) throws IOException {
    return ReadErrors.judged(files, file, () -> files.read(file, offset, count));
  }
}
