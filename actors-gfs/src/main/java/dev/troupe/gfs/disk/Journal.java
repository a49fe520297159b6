package dev.troupe.gfs.disk;

import dev.troupe.gfs.disk.JournalEntry.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A disk's redo log, so that one sync serves the new replicas and small appends of many chunks. The
 * replicas' own files get each change at once, but are synced at a later checkpoint, when the
 * operating system has mostly written them anyway.
 *
 * <p>Entries only extend files. Before any other durable change a replica is {@link #release
 * released}, since a replay would undo that change.
 */
final class Journal {

  interface Step {
    void run() throws IOException;
  }

  final ReplicaSyncs syncs;
  private final ChunkFiles files;
  private final JournalLimits limits;
  private final JournalSegments segments;

  /** By handle, the entries of an earlier process that are not replayed yet. */
  private final Map<Long, List<JournalEntry>> unreplayed = new ConcurrentSkipListMap<>();

  private final List<JournalTail> tails = new ArrayList<>();

  /** One without entries. */
  Journal(ChunkFiles files, JournalLimits limits) {
    this.files = files;
    this.limits = limits;
    this.segments = new JournalSegments(files, limits);
    this.syncs = new ReplicaSyncs(files, segments);
  }

  /**
   * Reads the segments of an earlier process.
   *
   * @throws DamagedException if entries cannot be read
   */
  static Journal read(ChunkFiles files, JournalLimits limits, NavigableSet<Long> numbers)
      throws IOException {
    Journal journal = new Journal(files, limits);
    for (long number : numbers) {
      journal.read(new JournalSegment(number), number == numbers.last());
    }
    return journal;
  }

  private void read(JournalSegment segment, boolean last) throws IOException {
    JournalEntry entry;
    while ((entry = next(segment, last)) != null) {
      segment.length = entry.end();
      if (entry.kind() == Kind.RELEASED) {
        unreplayed.remove(entry.handle());
        segment.handles.remove(entry.handle());
        segments.released(entry.handle());
      } else {
        unreplayed.computeIfAbsent(entry.handle(), none -> new ArrayList<>()).add(entry);
        segment.handles.add(entry.handle());
      }
    }
    syncFound(segment); // That process may have been killed between a write and its sync.
    segments.found(segment);
  }

  /** Null where the whole entries end. */
  private JournalEntry next(JournalSegment segment, boolean last) throws IOException {
    String name = segment.name();
    JournalEntry.Source source = JournalEntry.Source.of(files, name);
    try {
      JournalEntry entry = JournalEntry.read(name, source, segment.length);
      if (entry == null && files.length(name) > segment.length) {
        tails.add(new JournalTail(name, segment.length, false, Set.of()));
      }
      return entry;
    } catch (DamagedException bad) {
      if (!last || bad.isUnreadable()) {
        throw bad;
      }
      tails.add(JournalTail.withHole(name, source, segment.length).orElseThrow(() -> bad));
      return null;
    }
  }

  /** The torn ends of the earlier process's segments. */
  List<JournalTail> tails() {
    return tails;
  }

  /**
   * A replica's log gets a record only after its entry, or a release, was synced. So a log that is
   * ahead of the entries shows that a tail was once whole.
   */
  void checkNoLogIsAhead() throws DamagedException {
    for (Map.Entry<Long, List<JournalEntry>> replica : unreplayed.entrySet()) {
      String log = FileNames.log(replica.getKey());
      if (lengthOrZero(log) > JournalEntry.logEnd(replica.getValue())) {
        throw new DamagedException("a confirmed entry for " + log + " is bad");
      }
    }
  }

  private long lengthOrZero(String file) {
    try {
      return files.length(file);
    } catch (IOException failed) {
      return 0; // The replay judges that.
    }
  }

  private void syncFound(JournalSegment segment) throws IOException {
    try {
      // Only the earlier process has heard of a failed sync.
      syncs.rewriteFromCache(segment.name(), segment.length);
    } catch (IOException failed) {
      // A full disk that copies on write must still start, to serve reads and to delete.
      if (!ReadErrors.isExcused(failed)) {
        throw failed;
      }
    }
    files.sync(segment.name());
  }

  /** The replicas that have entries to be replayed. */
  Set<Long> unreplayed() {
    return unreplayed.keySet();
  }

  /**
   * Replays a replica's entries, if it has any. Until that succeeds no checkpoint drops them.
   *
   * @param ifIncomplete runs if the files lack bytes that the journal does not have either
   */
  void replay(long handle, Step ifIncomplete) throws IOException {
    List<JournalEntry> entries = unreplayed.get(handle);
    if (entries != null && !JournalReplay.run(files, entries)) {
      ifIncomplete.run();
    }
    unreplayed.remove(handle);
  }

  long bytes() {
    return segments.bytes();
  }

  /** Whether it takes changes; else replicas sync their own files. */
  boolean hasSpace() {
    return segments.bytes() < limits.bytes();
  }

  /** Whether to write so many bytes twice is cheaper than another sync. */
  boolean isSmall(long bytes) {
    return bytes <= limits.smallAppend();
  }

  /**
   * Makes a change durable.
   *
   * @param entry see {@link JournalEntry#bytes}
   * @param apply completes the change in the replica's files; a checkpoint waits for that
   */
  void commit(long handle, byte[] entry, Step apply) throws IOException {
    JournalSegments.Commit commit = segments.commit(handle, entry);
    try {
      apply.run();
    } finally {
      segments.applied(commit);
    }
  }

  /** Whether a replay would touch the replica's files. */
  boolean holds(long handle) {
    return segments.holds(handle);
  }

  /** Makes a replica durable in its own files, and its entries void. */
  void release(long handle) throws IOException {
    if (holds(handle)) {
      sync(handle);
      files.syncFolder(); // the released replica's names
      forget(handle);
    }
  }

  /** Makes the entries of a replica void, whose files are durable or durably gone. */
  void forget(long handle) throws IOException {
    unreplayed.remove(handle);
    if (holds(handle)) {
      byte[] entry = JournalEntry.bytes(Kind.RELEASED, handle, 0, new byte[0], 0, List.of());
      // The files must not be cut or replaced while a checkpoint rewrites them.
      commit(handle, entry, () -> syncs.alone(handle, () -> segments.released(handle)));
    }
  }

  /** Syncs the replicas of the segments that are due, and deletes those; one thread at a time. */
  void checkpoint(long nanos) throws IOException {
    JournalSegment oldest;
    while ((oldest = segments.due(nanos)) != null) {
      for (long handle : oldest.handles.tailSet(oldest.syncedUpTo)) {
        oldest.syncedUpTo = handle;
        syncs.alone(handle, () -> syncIfHeld(handle));
      }
      files.syncFolder(); // the replicas' names
      segments.delete(oldest);
    }
  }

  private void syncIfHeld(long handle) throws IOException {
    if (holds(handle)) {
      sync(handle);
    }
  }

  private void sync(long handle) throws IOException {
    if (unreplayed.containsKey(handle)) {
      throw new IOException("replica " + FileNames.of(handle) + " waits for its replay");
    }
    syncUnlessGone(handle, FileNames.data(handle));
    syncUnlessGone(handle, FileNames.log(handle));
  }

  private void syncUnlessGone(long handle, String file) throws IOException {
    try {
      syncs.sync(handle, file);
    } catch (DamagedException gone) {
      // The replica is deleted, or is found damaged when it is next looked at.
    }
  }
}
