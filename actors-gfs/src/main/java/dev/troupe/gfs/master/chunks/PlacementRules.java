package dev.troupe.gfs.master.chunks;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Chooses the chunkservers for new replicas (§4.2). */
public final class PlacementRules {

  /** Costs of a place, each above all that follow it, and above any load. */
  private static final long SAME_RACK = 1L << 34;

  private static final long BUSY = 1L << 33;

  private static final long NEARLY_FULL = 1L << 32;

  private PlacementRules() {}

  /**
   * Chooses chunkservers, each another node, over as many racks as there are; among those of a rack
   * the ones with the emptiest disks.
   *
   * @param candidates that are alive and do not have the chunk
   * @param racks of the replicas that there are already
   * @param chunkSize what a replica may take
   * @return up to {@code count}; fewer if there are no more with space
   */
  public static List<Server> choose(
      List<Server> candidates,
      Set<String> racks,
      int count,
      long chunkSize,
      RandomGenerator random) {
    return choose(candidates, racks, count, chunkSize, Integer.MAX_VALUE, random);
  }

  /**
   * The same for copies.
   *
   * @param maxCopies a chunkserver that is busy with so many comes after the others of its rack
   */
  static List<Server> choose(
      List<Server> candidates,
      Set<String> racks,
      int count,
      long chunkSize,
      int maxCopies,
      RandomGenerator random) {
    List<Server> free = new ArrayList<>(candidates);
    free.removeIf(server -> server.draining || server.freeBytes < chunkSize);
    Set<String> used = new HashSet<>(racks);
    List<Server> chosen = new ArrayList<>();
    while (chosen.size() < count && !free.isEmpty()) {
      Server next = best(free, used, maxCopies, random);
      free.remove(next);
      used.add(next.rack);
      chosen.add(next);
    }
    return chosen;
  }

  private static Server best(
      List<Server> free, Set<String> used, int maxCopies, RandomGenerator random) {
    List<Server> best = new ArrayList<>();
    long min = Long.MAX_VALUE;
    for (Server server : free) {
      long cost =
          (used.contains(server.rack) ? SAME_RACK : 0)
              + (server.copies >= maxCopies ? BUSY : 0)
              + (server.isShortOfReplicas() ? NEARLY_FULL : 0)
              + load(server);
      if (cost < min) {
        min = cost;
        best.clear();
      }
      if (cost == min) {
        best.add(server);
      }
    }
    // Chance decides among equals, so that not all new chunks meet on one node.
    return best.get(random.nextInt(best.size()));
  }

  /**
   * A recent creation weighs as much as a twentieth of the disk: a new chunk is written at once, so
   * an empty node that got them all would be slow (§4.3).
   */
  private static long load(Server server) {
    return Math.round(20 * server.fullness()) + server.placed;
  }

  /** Whether several replicas would be lost with one rack, and no other be left (§4.2). */
  public static boolean isMisplaced(List<Server> holders) {
    for (Server server : holders) {
      if (!server.rack.equals(holders.get(0).rack)) {
        return false;
      }
    }
    return holders.size() > 1;
  }
}
