package dev.troupe.mapreduce.task.batch;

import java.util.List;
import java.util.function.LongPredicate;

/** Drops the rows of a batch that their mapper would drop for their key. */
public final class KeySieve implements Sieve {

  private final int component;
  private final long maxRowBytes;
  private final LongPredicate wanted;
  private long dropped;

  /**
   * For records whose making runs no code of the user.
   *
   * @param component the position of the key, which is an {@code int} or a {@code long}
   * @param maxRowBytes the mapper may fail on a row whose encoding is longer
   */
  public KeySieve(int component, long maxRowBytes, LongPredicate wanted) {
    this.component = component;
    this.maxRowBytes = maxRowBytes;
    this.wanted = wanted;
  }

  @Override
  public int retain(List<ComponentColumn> components, int[] rows, int count) {
    if (!allFit(components, rows, count)) {
      return count;
    }
    long[] keys = (long[]) components.get(component).array();
    int kept = 0;
    for (int i = 0; i < count; i++) {
      rows[kept] = rows[i];
      kept += wanted.test(keys[i]) ? 1 : 0;
    }
    dropped += count - kept;
    return kept;
  }

  private boolean allFit(List<ComponentColumn> components, int[] rows, int count) {
    long bytes = 0;
    try {
      for (ComponentColumn column : components) {
        if (column != components.get(component) && column.surelyFits(rows, count)) {
          bytes += ComponentColumn.SCALAR_BYTES;
        } else if (column.fill(rows, count)) {
          bytes += column.maxBytes(count);
        } else {
          return false;
        }
      }
    } catch (RuntimeException reportedWithItsRow) {
      return false;
    }
    return bytes <= maxRowBytes;
  }

  @Override
  public long dropped() {
    return dropped;
  }
}
