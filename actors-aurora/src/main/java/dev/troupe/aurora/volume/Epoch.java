package dev.troupe.aurora.volume;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * What fences a writer (2018 §2.4). The manager raises it when it appoints a writer, and again when
 * that writer has cut the log. So all who are in one epoch agree on which records count.
 *
 * @param open whether its writer has recovered, and may append
 * @param cut where the last recovery ended the log
 * @param firstLsn what the last open writer began with; 0 if there has been none
 * @param annulled the truncation ranges (§4.3) that a segment may not have seen yet, in their order
 */
@InternalApi
public record Epoch(long number, boolean open, Point cut, long firstLsn, List<Range> annulled) {
  public static final Epoch NONE = new Epoch(0, false, Point.ZERO, 0, List.of());

  /**
   * How far a writer may run ahead of the VDL (§4.2.1). The bounds of the settings keep it within
   * that, because each record counts towards them.
   */
  static final long ALLOCATION_LIMIT = 10_000_000;

  /** More epochs than a lost part of the journal can have had. */
  private static final long SKIPPED = 1_000_000;

  /** The LSNs above {@code after}, up to and with {@code through}. */
  public record Range(long after, long through) {}

  /** The number with which its writer was appointed. */
  public long appointment() {
    return open ? number - 1 : number;
  }

  Epoch recovering() {
    return new Epoch(number + 1, false, cut, firstLsn, annulled);
  }

  /**
   * Annuls each LSN above the point that an earlier writer can have given.
   *
   * @param seenBelow all segments have the ranges below this LSN on their disks, so those can go
   */
  Epoch cutAt(Point point, long seenBelow) {
    if (firstLsn == 0) {
      return new Epoch(number + 1, true, point, 1, annulled);
    }
    long through = Math.max(point.lsn(), firstLsn - 1) + ALLOCATION_LIMIT;
    List<Range> ranges = new ArrayList<>(annulled);
    ranges.removeIf(range -> range.through() < seenBelow || range.after() >= point.lsn());
    ranges.add(new Range(point.lsn(), through));
    return new Epoch(number + 1, true, point, through + 1, List.copyOf(ranges));
  }

  /** A closed epoch beyond the numbers and LSNs of any that the manager has forgotten. */
  public Epoch skipping() {
    return new Epoch(number + SKIPPED, false, cut, firstLsn + SKIPPED * ALLOCATION_LIMIT, annulled);
  }

  /**
   * Also annuls all above the point, even what was durable. The point gets a new, highest LSN, so
   * segments, caches and sessions that know a later one move forward to it.
   */
  public Epoch skippingBackTo(Point point) {
    Epoch next = skipping();
    List<Range> ranges = new ArrayList<>(annulled);
    ranges.removeIf(range -> range.after() >= point.lsn());
    ranges.add(new Range(point.lsn(), next.firstLsn));
    return new Epoch(
        next.number,
        false,
        new Point(next.firstLsn, point.tails()),
        next.firstLsn,
        List.copyOf(ranges));
  }

  boolean isBehind(Epoch other) {
    return number < other.number || firstLsn < other.firstLsn;
  }

  public boolean annuls(long lsn) {
    return annulled.stream().anyMatch(range -> range.after() < lsn && lsn <= range.through());
  }

  /** How many records lie between two points of the log. */
  public long recordsBetween(long from, long to) {
    long skipped =
        annulled.stream()
            .filter(range -> from <= range.after() && range.through() < to)
            .mapToLong(range -> range.through() - range.after())
            .sum();
    return Math.max(0, to - from - skipped);
  }
}
