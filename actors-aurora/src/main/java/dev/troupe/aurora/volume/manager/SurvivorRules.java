package dev.troupe.aurora.volume.manager;

import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.VolumeMessage.Link;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the newest state of the volume that fewer segments than a read quorum hold. Unlike in a
 * recovery, a durable point proves nothing: a survivor may know it and lack its records.
 */
final class SurvivorRules {
  /**
   * One segment's contents.
   *
   * @param newestPage at least {@code merged}; more after a merge or a repair that broke off
   * @param points durable ones that it has heard of
   * @param links of its records above {@code merged}, through {@code scl}
   */
  record Survivor(
      Copy copy,
      int group,
      long scl,
      long merged,
      long newestPage,
      List<Point> points,
      List<Link> links) {
    /** A merged page cannot go back. */
    boolean holds(Point point) {
      return newestPage <= point.tail(group) && point.tail(group) <= scl;
    }

    private long tailAt(long lsn) {
      return links.stream().mapToLong(Link::lsn).filter(it -> it <= lsn).reduce(merged, Math::max);
    }

    /** The LSN up to which its group has no record that it lacks. */
    private long completeThrough(List<Point> known) {
      return known.stream()
          .filter(it -> it.tail(group) <= scl)
          .mapToLong(Point::lsn)
          .reduce(scl, Math::max);
    }
  }

  private SurvivorRules() {}

  /** Empty if there is no end of a transaction that a segment of each group holds. */
  static Optional<Point> newestState(int groups, List<Survivor> survivors) {
    List<Point> known = survivors.stream().flatMap(it -> it.points().stream()).toList();
    List<Survivor> usable = new ArrayList<>(survivors);
    usable.removeIf(it -> it.newestPage() > it.scl());
    while (true) {
      Map<Integer, Survivor> longest = new TreeMap<>();
      usable.forEach(
          it ->
              longest.merge(it.group(), it, (one, other) -> other.scl() > one.scl() ? other : one));
      if (longest.size() < groups) {
        return Optional.empty();
      }
      long end = lastEnd(longest.values(), known);
      if (longest.values().stream().allMatch(it -> it.newestPage() <= end)) {
        return Optional.of(
            new Point(end, longest.values().stream().mapToLong(it -> it.tailAt(end)).toArray()));
      }
      usable.removeIf(it -> it.newestPage() > end);
    }
  }

  /** The last end of a transaction before the first record that may be missing. */
  private static long lastEnd(Collection<Survivor> oneOfEachGroup, List<Point> known) {
    long complete =
        oneOfEachGroup.stream().mapToLong(it -> it.completeThrough(known)).min().orElseThrow();
    long end = 0;
    List<Link> links =
        oneOfEachGroup.stream()
            .flatMap(it -> it.links().stream())
            .sorted(Comparator.comparingLong(Link::lsn))
            .toList();
    for (Link link : links) {
      if (link.previous() > complete) {
        break;
      }
      complete = Math.max(complete, link.lsn());
      end = link.ends() ? link.lsn() : end;
    }
    for (Point point : known) {
      end = point.lsn() <= complete ? Math.max(end, point.lsn()) : end;
    }
    return end;
  }
}
