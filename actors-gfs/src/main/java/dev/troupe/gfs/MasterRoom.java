package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Refused;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Keeps the metadata within the master's heap: all of them are there (§2.6.1). */
final class MasterRoom {

  static final int MOST_FILES = 100_000_000;

  /** The default of fd3f04f6, whose master must hold all if it takes over during an upgrade. */
  private static final int FORMER_FILES = 50_000;

  private static final long SMALL_HEAP = 512L << 20;

  /** What the master takes to know where a chunk's replicas are. */
  private static final long LOCATION_BYTES = 24;

  private final int files;
  private final boolean followsHeap;

  MasterRoom(GfsSettings settings) {
    this.files = settings.master().files();
    this.followsHeap = settings.names().filesFollowHeap();
  }

  /**
   * The limit for a heap. The metadata get a tenth of a small one, in which a node's other services
   * need the rest, and a quarter of all beyond that.
   */
  static int filesFor(long heap) {
    long share = Math.min(heap, SMALL_HEAP) / 10 + Math.max(0, heap - SMALL_HEAP) / 4;
    long files = (share - MasterAnswers.HEAP_BYTES) / GfsSettings.Master.FILE_BYTES;
    return (int) Math.max(FORMER_FILES, Math.min(MOST_FILES, files));
  }

  /** Why these events cannot happen; empty if they can. */
  Optional<Refused> refusal(MasterState state, long id, List<GfsEvent> events) {
    long more = events.stream().mapToLong(event -> namesMade(state.names(), event)).sum();
    return more > 0
        ? refusal(state, id, state.names().size() + more, "files and folders")
        : Optional.empty();
  }

  private static long namesMade(Namespace names, GfsEvent event) {
    if (event instanceof GfsEvent.SnapshotTaken taken) {
      FolderRow.Totals tree = names.totals(names.entry(NamespacePath.of(taken.from())));
      return tree.files() + tree.folders();
    }
    boolean makesOne =
        event instanceof GfsEvent.DraftOpened
            || event instanceof GfsEvent.Reopened
            || event instanceof GfsEvent.RecordsCreated
            || event instanceof GfsEvent.FolderMade
            // The draft is counted already, but not the folders above its path.
            || (event instanceof GfsEvent.Published published
                && names.entry(NamespacePath.of(published.path()).parent()) == null);
    return makesOne ? 1 : 0;
  }

  /** Why there cannot be one more chunk; empty if there can. */
  Optional<Refused> refusalOfChunk(MasterState state, long id) {
    return refusal(state, id, state.chunks().size() + 1L, "chunks");
  }

  /** Whether less than a tenth of the room is left. */
  boolean isShort(MasterState state) {
    long count = Math.max(state.names().size(), state.chunks().size());
    return count > most(state) * 0.9 || isAbove(state, 0.9);
  }

  private Optional<Refused> refusal(MasterState state, long id, long count, String what) {
    String why;
    if (count > most(state)) {
      String limit =
          !followsHeap
              ? "troupe.gfs.master.files allows"
              : state.isUpgraded()
                  ? "its heap allows; see troupe.gfs.master.files"
                  : "troupe.gfs.master.files allows until all nodes are upgraded";
      why =
          String.format(
              Locale.ROOT, "the master has %,d %s, as many as %s", most(state), what, limit);
    } else if (isAbove(state, 1)) {
      why = "the names fill the master's share of its heap; see troupe.gfs.master.files";
    } else {
      return Optional.empty();
    }
    return Optional.of(new Refused(id, Refusal.NO_ROOM, why));
  }

  private int most(MasterState state) {
    return followsHeap && !state.isUpgraded() ? FORMER_FILES : files;
  }

  /** Long names and snapshots take more than the count shows. */
  private boolean isAbove(MasterState state, double part) {
    long bytes = state.names().tables().heapBytes() + state.chunks().size() * LOCATION_BYTES;
    return followsHeap
        && state.isUpgraded()
        && bytes > part * files * GfsSettings.Master.FILE_BYTES;
  }
}
