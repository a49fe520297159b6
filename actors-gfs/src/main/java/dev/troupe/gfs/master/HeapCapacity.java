package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.HeapRules;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Limits the metadata to the master's heap, which holds all of them (§2.6.1). */
final class HeapCapacity {

  /** What the master takes to know where a chunk's replicas are. */
  private static final long LOCATION_BYTES = 24;

  /** How the names begin that {@code troupe backup} gives its snapshots in the root. */
  private static final String BACKUP = ".troupe-backup-";

  private static final double SHORT = 0.9;

  /** A backup leaves the rest to the writers. */
  private static final double MAX_WITH_BACKUP = 0.95;

  private final int ownFiles;
  private final boolean followsHeap;
  private final Peers peers;
  private int files;
  private boolean allFollowHeaps;

  HeapCapacity(GfsSettings settings, Peers peers) {
    this.ownFiles = settings.master().files();
    this.followsHeap = settings.names().filesFollowHeap();
    this.peers = peers;
    tick();
  }

  /** Each voter holds all names, so the one with the smallest heap sets the limit. */
  void tick() {
    files = Math.min(ownFiles, peers.mostFiles());
    allFollowHeaps = followsHeap && peers.filesFollowHeaps();
  }

  /** Why these events cannot happen; empty if they can. */
  Optional<Refused> refusal(Metadata state, long id, List<GfsEvent> events) {
    long more = events.stream().mapToLong(event -> namesMade(state.names(), event)).sum();
    if (events.stream().anyMatch(HeapCapacity::isBackup)
        && exceeds(state, state.names().size() + more, MAX_WITH_BACKUP)) {
      // Unlike NO_ROOM, this is not asked again: the backup goes on without a snapshot.
      String why =
          "the master has too little room for a copy of the names; see troupe.gfs.master.files";
      return Optional.of(new Refused(id, Refusal.FAILED, why));
    }
    return more > 0
        ? refusal(state, id, state.names().size() + more, maxNames(state), "files and folders")
        : Optional.empty();
  }

  private static boolean isBackup(GfsEvent event) {
    return event instanceof GfsEvent.SnapshotTaken taken
        && taken.from().equals("/")
        && taken.to().startsWith("/" + BACKUP);
  }

  private static long namesMade(Namespace names, GfsEvent event) {
    if (event instanceof GfsEvent.SnapshotTaken taken) {
      return count(names.totals(names.entry(NamespacePath.of(taken.from()))));
    }
    boolean makesOne =
        event instanceof GfsEvent.DraftOpened
            || event instanceof GfsEvent.DraftPacked
            || event instanceof GfsEvent.Reopened
            || event instanceof GfsEvent.RecordsCreated
            || event instanceof GfsEvent.FolderMade
            // The draft is counted already, but not the folders above its path.
            || (event instanceof GfsEvent.Published published
                && names.entry(NamespacePath.of(published.path()).parent()) == null);
    return makesOne ? 1 : 0;
  }

  boolean isFull(Metadata state) {
    return state.names().size() >= maxNames(state)
        || state.chunks().size() >= maxChunks(state)
        || isAbove(state, 1);
  }

  /** Why there cannot be one more chunk; empty if there can. */
  Optional<Refused> refusalOfChunk(Metadata state, long id) {
    return refusal(state, id, state.chunks().size() + 1L, maxChunks(state), "chunks");
  }

  /**
   * Whether less than a tenth of the space is left. A backup's snapshot does not count, since it
   * soon goes. Nor do the names that it then leaves to be forgotten, unless there are more of those
   * than a backup can leave.
   */
  boolean isShort(Metadata state) {
    Namespace names = state.names();
    long ofBackups = namesOfBackups(names);
    long lasting =
        count(names.folder(FolderRow.ROOT).below())
            + count(names.folder(FolderRow.HIDDEN).below())
            - ofBackups;
    return state.chunks().size() > files * SHORT
        || exceeds(state, lasting, SHORT)
        || (ofBackups == 0 && exceeds(state, names.size(), MAX_WITH_BACKUP));
  }

  static long namesOfBackups(Namespace names) {
    long count = 0;
    for (Namespace.Child child : names.children(FolderRow.ROOT, BACKUP)) {
      if (!child.name().startsWith(BACKUP)) {
        break;
      }
      count += count(names.totals(child.entry()));
    }
    return count;
  }

  private static long count(FolderRow.Totals tree) {
    return tree.files() + tree.folders();
  }

  /** Whether so many names, of the present mean size, take more than this part of the space. */
  private boolean exceeds(Metadata state, long names, double part) {
    return names > maxNames(state) * part
        || isAbove(state, part * (state.names().size() + 1) / (names + 1));
  }

  private Optional<Refused> refusal(Metadata state, long id, long count, int max, String what) {
    String why;
    if (count > max) {
      String limit =
          files < ownFiles
              ? "the voter with the smallest heap allows; see troupe.gfs.master.files"
              : !followsHeap
                  ? "troupe.gfs.master.files allows"
                  : "its heap allows; see troupe.gfs.master.files";
      why = String.format(Locale.ROOT, "the master has %,d %s, as many as %s", max, what, limit);
    } else if (isAbove(state, 1)) {
      why = "the names fill the master's share of its heap; see troupe.gfs.master.files";
    } else {
      return Optional.empty();
    }
    if (namesOfBackups(state.names()) > 0) {
      why += ". If no backup runs, delete its snapshot /" + BACKUP + "* for good";
    }
    return Optional.of(new Refused(id, Refusal.NO_ROOM, why));
  }

  /** How many files the master would hold if all were packed. */
  int namesAtBest() {
    return allFollowHeaps ? HeapRules.namesBeside(files, 0) : files;
  }

  private boolean sharesHeap(Metadata state) {
    return allFollowHeaps && state.names().packs().size() > 0;
  }

  private int maxNames(Metadata state) {
    return sharesHeap(state) ? HeapRules.namesBeside(files, state.chunks().size()) : files;
  }

  private int maxChunks(Metadata state) {
    return sharesHeap(state) ? HeapRules.chunksBeside(files, state.names().size()) : files;
  }

  /** Long names and snapshots take more than the count shows. */
  private boolean isAbove(Metadata state, double part) {
    long bytes = state.names().tables().heapBytes() + state.chunks().size() * LOCATION_BYTES;
    return followsHeap && bytes > part * maxNames(state) * GfsSettings.Master.FILE_BYTES;
  }
}
