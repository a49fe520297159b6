package dev.troupe.gfs.disk;

import dev.troupe.gfs.disk.JournalEntry.Header;
import dev.troupe.gfs.disk.JournalEntry.Kind;
import dev.troupe.gfs.disk.JournalEntry.Source;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Replays the whole entries of a damaged {@link Journal}. A lost entry may have made them void, so
 * they count only where the replica's own log shows no later version, cut or replacement.
 */
final class JournalSalvage {
  private final ChunkFiles files;

  /** By handle, the runs of entries that follow each other in the replica's log. */
  private final Map<Long, Deque<List<JournalEntry>>> runs = new TreeMap<>();

  JournalSalvage(ChunkFiles files, List<String> segments) throws IOException {
    this.files = files;
    for (String segment : segments) {
      try {
        read(segment, Source.of(files, segment));
      } catch (DamagedException unreadable) {
        // The entries before the bad sector still count.
      }
    }
  }

  /** Stops at a bad header: a search for the next one could find it in a user's data. */
  private void read(String segment, Source source) throws IOException {
    long at = 0;
    Header header;
    while ((header = Header.at(source.read(at, JournalEntry.HEADER), 0)) != null) {
      try {
        JournalEntry entry = JournalEntry.read(segment, source, at);
        if (entry == null) {
          return;
        }
        add(entry);
      } catch (DamagedException inItsBody) {
        // Its header tells where the next one begins.
      }
      at += header.entryBytes();
    }
  }

  private void add(JournalEntry entry) {
    if (entry.kind() == Kind.RELEASED) {
      runs.remove(entry.handle());
      return;
    }
    Deque<List<JournalEntry>> own = runs.computeIfAbsent(entry.handle(), no -> new ArrayDeque<>());
    if (!own.isEmpty() && entry.logAt() < JournalEntry.logEnd(own.getLast())) {
      own.clear(); // A log shrinks only after a release.
    }
    if (own.isEmpty() || entry.logAt() > JournalEntry.logEnd(own.getLast())) {
      own.add(new ArrayList<>());
    }
    own.getLast().add(entry);
  }

  /** The replicas that have whole entries. */
  Set<Long> handles() {
    return runs.keySet();
  }

  /** Replays what fits one of them, and syncs its files but not their names. */
  void replay(long handle) throws IOException {
    for (List<JournalEntry> run : runs.get(handle)) {
      if (fits(handle, run)) {
        JournalReplay.run(files, run);
        files.sync(FileNames.data(handle));
        files.sync(FileNames.log(handle));
      }
    }
  }

  private boolean fits(long handle, List<JournalEntry> run) throws IOException {
    byte[] log = log(handle);
    int end = JournalEntry.logEnd(run);
    if (log.length < run.get(0).logAt() || !ReplicaLog.onlyGrows(log, end)) {
      return false;
    }
    byte[] replayed = Arrays.copyOf(log, end);
    run.forEach(it -> System.arraycopy(it.log(), 0, replayed, it.logAt(), it.log().length));
    for (int i = 0; i < Math.min(end, log.length); i++) {
      if (log[i] != 0 && log[i] != replayed[i]) {
        return false;
      }
    }
    return ReplicaLog.read(handle, replayed).length() == end;
  }

  private byte[] log(long handle) throws IOException {
    String log = FileNames.log(handle);
    try {
      return ReadErrors.judged(files, log, () -> files.read(log, 0, (int) files.length(log)));
    } catch (DamagedException damaged) {
      if (damaged.isUnreadable()) {
        throw damaged;
      }
      return new byte[0];
    }
  }
}
