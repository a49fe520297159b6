package dev.troupe.frangipani.vfs;

import dev.troupe.frangipani.layout.Inode.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules of POSIX for the locked ranges of one file. */
final class RangeRules {
  private RangeRules() {}

  static Optional<Range> conflict(List<Range> held, Range wanted) {
    return held.stream()
        .filter(range -> !sameHolder(range, wanted) && overlap(range, wanted))
        .filter(range -> !(range.shared() && wanted.shared()))
        .findFirst();
  }

  /** Cuts the bytes out of their holder's ranges, which may split one. */
  static List<Range> without(List<Range> held, Range cut) {
    List<Range> left = new ArrayList<>();
    for (Range range : held) {
      if (sameHolder(range, cut) && overlap(range, cut)) {
        left.add(resized(range, range.from(), cut.from()));
        left.add(resized(range, cut.to(), range.to()));
      } else {
        left.add(range);
      }
    }
    return left.stream().filter(range -> range.from() < range.to()).toList();
  }

  /** Replaces what the holder has of these bytes, and merges equal neighbours. */
  static List<Range> with(List<Range> held, Range wanted) {
    List<Range> all = new ArrayList<>();
    Range merged = wanted;
    for (Range range : without(held, wanted)) {
      boolean alike = sameHolder(range, wanted) && range.shared() == wanted.shared();
      if (alike && range.to() == wanted.from()) {
        merged = resized(merged, range.from(), merged.to());
      } else if (alike && range.from() == wanted.to()) {
        merged = resized(merged, merged.from(), range.to());
      } else {
        all.add(range);
      }
    }
    all.add(merged);
    return List.copyOf(all);
  }

  private static boolean sameHolder(Range one, Range other) {
    return one.lease() == other.lease() && one.holder() == other.holder();
  }

  private static boolean overlap(Range one, Range other) {
    return one.from() < other.to() && other.from() < one.to();
  }

  private static Range resized(Range range, long from, long to) {
    return new Range(range.lease(), range.holder(), from, to, range.shared());
  }
}
