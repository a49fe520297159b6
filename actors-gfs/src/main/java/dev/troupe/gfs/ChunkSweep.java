package dev.troupe.gfs;

import java.util.List;

/** Goes through all chunks a part at a time, again and again. */
final class ChunkSweep {

  /** Chunks in a part: clients wait a few milliseconds for it. */
  static final int PART = 5_000;

  /** Parts in a tick, where somebody waits for the result: ten million chunks take a minute. */
  static final int HURRIED = 10;

  private static final int LEAST = 100;
  private static final int SLOW_TICKS = 100;

  private final Sweep sweep = new Sweep(PART);

  /**
   * The next part, in the order of the handles. A chunk counts once for each file that shares it,
   * since all of those are looked up.
   */
  List<MasterChunk> next(MasterState state) {
    return next(state, PART);
  }

  /** The same, with so many chunks at most. */
  List<MasterChunk> next(MasterState state, int most) {
    return sweep.next(state.chunks(), ChunkTable::references, most);
  }

  /** The part for a tick where nobody waits, so that an idle master does not go round and round. */
  static int slowPart(MasterState state) {
    return Math.max(LEAST, Math.min(PART, state.chunks().size() / SLOW_TICKS));
  }

  boolean isAtEnd() {
    return sweep.isAtEnd();
  }
}
