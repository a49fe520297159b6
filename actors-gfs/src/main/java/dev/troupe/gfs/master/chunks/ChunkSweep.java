package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.ChunkTable;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.table.TableSweep;
import java.util.List;

/** Goes through all chunks a part at a time, again and again. */
public final class ChunkSweep {

  /** Chunks in a part: clients wait a few milliseconds for it. */
  public static final int PART = 5_000;

  /** Parts in a tick, where somebody waits for the result: ten million chunks take a minute. */
  static final int HURRIED = 10;

  private static final int MIN = 100;
  private static final int SLOW_TICKS = 100;

  private final TableSweep sweep = new TableSweep(PART);

  /**
   * The next part, in the order of the handles. A chunk counts once for each file that shares it,
   * since all of those are looked up.
   */
  List<ChunkEntry> next(Metadata state) {
    return next(state, PART);
  }

  /** The same, with so many chunks at most. */
  List<ChunkEntry> next(Metadata state, int max) {
    return sweep.next(state.chunks(), ChunkTable::references, max);
  }

  /** The part for a tick where nobody waits, so that an idle master does not go round and round. */
  static int slowPart(Metadata state) {
    return Math.max(MIN, Math.min(PART, state.chunks().size() / SLOW_TICKS));
  }

  boolean isAtEnd() {
    return sweep.isAtEnd();
  }
}
