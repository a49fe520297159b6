package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.disk.Piece;
import dev.troupe.gfs.protocol.DataId;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Data that clients have pushed and not yet ordered to be written (§3.2). What was not used for the
 * longest time makes space first; but what has just come is kept, and newcomers are refused, or all
 * of them would push for ever.
 */
final class DataBuffer {
  private record Kept(Piece piece, long sinceNanos) {}

  private final Budget budget;
  private final long keptNanos;
  private final Map<DataId, Kept> kept = new LinkedHashMap<>();
  private long bytes;

  /**
   * @param keptNanos for how long data is surely kept
   */
  DataBuffer(Budget budget, long keptNanos) {
    this.budget = budget;
    this.keptNanos = keptNanos;
  }

  /** Keeps the data, again if it is here already; false if there is no space for it now. */
  boolean put(DataId id, Piece piece, long nowNanos) {
    take(id, true);
    while (!budget.take(piece.count())) {
      if (!dropOldest(nowNanos)) {
        return false;
      }
    }
    kept.put(id, new Kept(piece, nowNanos));
    bytes += piece.count();
    return true;
  }

  /** The data; null if it is not here. */
  Piece get(DataId id) {
    Kept found = kept.get(id);
    return found == null ? null : found.piece();
  }

  /**
   * Takes the data out; null if it is not here.
   *
   * @param done whether it leaves the memory, too; else its bytes go on counting in the budget, and
   *     the caller gives them back
   */
  Piece take(DataId id, boolean done) {
    Kept found = kept.remove(id);
    if (found == null) {
      return null;
    }
    bytes -= found.piece().count();
    if (done) {
      budget.give(found.piece().count());
    }
    return found.piece();
  }

  /** Forgets what nobody has asked for in its time. */
  void expire(long nowNanos) {
    while (dropOldest(nowNanos)) {}
  }

  private boolean dropOldest(long nowNanos) {
    Iterator<Map.Entry<DataId, Kept>> oldest = kept.entrySet().iterator();
    if (!oldest.hasNext()) {
      return false;
    }
    Kept first = oldest.next().getValue();
    if (nowNanos - first.sinceNanos() < keptNanos) {
      return false;
    }
    oldest.remove();
    bytes -= first.piece().count();
    budget.give(first.piece().count());
    return true;
  }

  long bytes() {
    return bytes;
  }
}
