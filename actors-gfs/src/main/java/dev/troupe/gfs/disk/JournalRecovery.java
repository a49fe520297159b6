package dev.troupe.gfs.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a disk's {@link Journal}: drops the write that a crash tore, or salvages a damaged one. */
final class JournalRecovery {

  /** So often an error of the disk is taken for a passing one: it costs young replicas. */
  private static final int ATTEMPTS = 20;

  private static final Logger LOGGER = LoggerFactory.getLogger(JournalRecovery.class);

  private final ChunkStore store;
  private final ChunkFiles files;
  private final JournalLimits limits;
  private int failedReads;
  private int failedReplays;

  JournalRecovery(ChunkStore store, JournalLimits limits) {
    this.store = store;
    this.files = store.files;
    this.limits = limits;
  }

  /**
   * Gives the journal with the entries that are still to be replayed.
   *
   * @param all the files of the folder
   */
  Journal open(List<String> all) throws IOException {
    NavigableSet<Long> numbers = FileNames.numbers(all, FileNames.SEGMENT);
    Journal journal;
    try {
      journal = Journal.read(files, limits, numbers);
      // Without syncs, appends pass the journal by.
      if (store.sync && !journal.tails().isEmpty()) {
        journal.checkNoLogIsAhead();
      }
    } catch (DamagedException damaged) {
      if (damaged.isUnreadable() && (isForbidden(damaged) || ++failedReads < ATTEMPTS)) {
        throw new IOException(damaged.getMessage(), damaged);
      }
      LOGGER.error(
          "The journal of {} is damaged, so the master compares each replica there with the others"
              + " of its chunk: {}",
          folder(),
          damaged.getMessage());
      salvage(all, numbers.stream().map(it -> FileNames.of(it) + FileNames.SEGMENT).toList());
      journal = new Journal(files, limits);
    }
    for (JournalTail tail : journal.tails()) {
      LOGGER.warn(
          "A crash has torn the last write to {} of {}, which is dropped from byte {} on",
          tail.segment(),
          folder(),
          tail.from());
      if (tail.hasHole()) {
        cutOff(tail, all, journal.unreplayed());
      }
    }
    failedReads = 0;
    failedReplays = 0;
    return journal;
  }

  private String folder() {
    return files.path().map(Path::toString).orElse("this disk");
  }

  private static boolean isForbidden(DamagedException damaged) {
    return damaged.getCause() instanceof AccessDeniedException;
  }

  private static Set<Long> replicas(List<String> all, Set<Long> journaled) {
    Set<Long> handles = FileNames.numbers(all, FileNames.DATA, FileNames.LOG);
    handles.addAll(journaled);
    return handles;
  }

  /** Once a later segment exists, the hole would count as damage. */
  private void cutOff(JournalTail tail, List<String> all, Set<Long> journaled) throws IOException {
    // A confirmed last batch that has lost a sector since looks the same.
    store.tornMarks.add(
        tail.appended().stream().filter(replicas(all, journaled)::contains).toList());
    new DamagedSegments(files, all).copy(tail);
    files.truncate(tail.segment(), tail.from());
    files.sync(tail.segment());
  }

  private void salvage(List<String> all, List<String> segments) throws IOException {
    JournalSalvage salvage = new JournalSalvage(files, segments);
    store.tornMarks.add(replicas(all, salvage.handles()));
    for (long handle : salvage.handles()) {
      try {
        salvage.replay(handle);
      } catch (IOException failed) {
        if (!(failed instanceof DamagedException)
            && (ReadErrors.isExcused(failed) || ++failedReplays < ATTEMPTS)) {
          throw failed;
        }
        LOGGER.warn("Replica {} is not replayed: {}", FileNames.of(handle), failed.getMessage());
      }
    }
    files.syncFolder(); // the salvaged replicas' names
    List<String> kept = new DamagedSegments(files, all).move(segments);
    LOGGER.warn("{} of {} are set aside as {}", segments, folder(), kept);
  }
}
