package dev.troupe.aurora.volume;

import java.util.Arrays;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * The end of a mini-transaction in the log. Its LSN alone identifies it.
 *
 * @param tails for each protection group the LSN of its last record up to here, or 0. A segment
 *     that is complete up to its group's tail has all its pages as they are at this point.
 */
@SuppressWarnings("ArrayRecordComponent") // There is one for each commit, and nobody changes it.
@InternalApi
public record Point(long lsn, long[] tails) {
  /** The empty volume. */
  public static final Point ZERO = new Point(0, new long[0]);

  public long tail(int group) {
    return group < tails.length ? tails[group] : 0;
  }

  public Point orLater(Point other) {
    return other.lsn > lsn ? other : this;
  }

  /** The point after these records, which follow this one in the log. */
  public Point after(List<RedoRecord> records, Layout layout) {
    long[] moved = Arrays.copyOf(tails, layout.groups());
    records.forEach(record -> moved[layout.groupOf(record.page())] = record.lsn());
    return records.isEmpty() ? this : new Point(records.get(records.size() - 1).lsn(), moved);
  }

  @Override
  public String toString() {
    return lsn + Arrays.toString(tails);
  }
}
