package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.master.metadata.table.PackedTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * The ranges of handles that an operation log has given out, one for each incarnation of the
 * master. Only their replicas can be garbage: any other handle is of another log, or of a later
 * state of this one. Immutable.
 *
 * @param bounds in rising order, for each range the number before it and its last handle; the open
 *     range has only the former
 * @param last the open range's last handle
 */
record GivenHandles(List<Long> bounds, long last) {

  /** Beyond so many the two oldest ranges become one, so that a checkpoint's head stays small. */
  static final int MAX_RANGES = 4_000;

  /** A log begins at a number whose lower half is zero. */
  static final int HALF = 32;

  /**
   * @param bounds empty if a checkpoint has none: one range then covers all chunks that are there
   */
  static GivenHandles of(List<Long> bounds, long last, Namespace names) {
    if (!bounds.isEmpty()) {
      return new GivenHandles(List.copyOf(bounds), last);
    }
    Iterator<PackedTable.Row> chunks = ChunkTable.all(names).rowsAfter(0).iterator();
    long lowest = chunks.hasNext() ? chunks.next().number() - 1 : last;
    return new GivenHandles(List.of(lowest >>> HALF << HALF), last);
  }

  boolean contains(long handle) {
    int found = Collections.binarySearch(bounds, handle);
    int boundsBelow = found < 0 ? -found - 1 : found;
    return handle <= last && boundsBelow % 2 == 1;
  }

  GivenHandles with(long handle) {
    if (handle == last + 1) {
      return new GivenHandles(bounds, handle);
    } else if (last == bounds.get(0)) {
      // Each reader of a log draws its own beginning, which the first handle replaces.
      return new GivenHandles(List.of(handle - 1), handle);
    }
    List<Long> more = new ArrayList<>(bounds);
    more.add(last);
    more.add(handle - 1);
    if (more.size() > 2 * MAX_RANGES) {
      more.subList(1, 3).clear();
    }
    return new GivenHandles(List.copyOf(more), handle);
  }
}
