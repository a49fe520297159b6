package dev.troupe.frangipani.petal.manager;

import dev.troupe.frangipani.petal.Partition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Spreads the partitions evenly over the servers, and moves as few as it can. */
final class PlacementRules {
  private PlacementRules() {}

  /**
   * The targets of each partition.
   *
   * @param staying the servers that keep what they have: those that are up, or not long down
   * @param up the servers that may get more
   * @param leastUp a partition with fewer targets that are up does not wait for the others
   */
  static List<List<Long>> targets(
      List<Partition> partitions, List<Long> staying, List<Long> up, int copies, int leastUp) {
    List<List<Long>> all = new ArrayList<>();
    for (Partition partition : partitions) {
      boolean waits = partition.targets().stream().filter(up::contains).count() >= leastUp;
      all.add(
          new ArrayList<>(
              partition.targets().stream()
                  .filter((waits ? staying : up)::contains)
                  .limit(copies)
                  .toList()));
    }
    Comparator<Long> byLoad = Comparator.comparingLong(disk -> load(all, disk));
    for (List<Long> targets : all) {
      targets.addAll(
          up.stream()
              .filter(disk -> !targets.contains(disk))
              .sorted(byLoad)
              .limit(copies - targets.size())
              .toList());
    }
    boolean uneven = !up.isEmpty();
    while (uneven) {
      uneven = moveOne(all, Collections.max(up, byLoad), Collections.min(up, byLoad));
    }
    return all.stream().map(targets -> targets.stream().sorted().toList()).toList();
  }

  private static boolean moveOne(List<List<Long>> all, long from, long to) {
    if (load(all, from) - load(all, to) < 2) {
      return false;
    }
    List<Long> moved =
        all.stream()
            .filter(targets -> targets.contains(from) && !targets.contains(to))
            .findFirst()
            .orElseThrow();
    moved.set(moved.indexOf(from), to);
    return true;
  }

  private static long load(List<List<Long>> all, long disk) {
    return all.stream().filter(targets -> targets.contains(disk)).count();
  }
}
