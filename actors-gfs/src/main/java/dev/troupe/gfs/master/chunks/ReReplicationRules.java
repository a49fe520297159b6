package dev.troupe.gfs.master.chunks;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Decides which chunks get more replicas, in which order, and where (§4.3). */
final class ReReplicationRules {

  /**
   * How urgently a chunk needs more replicas.
   *
   * @param hidden whether its file is deleted, and can be undeleted
   * @param good how many it has
   * @param inUse whether somebody writes to it
   */
  record Need(boolean hidden, int good, boolean inUse) implements Comparable<Need> {

    /** Of a chunk that has enough replicas, but too many, torn ones, or all in one rack. */
    static final Need TIDYING = new Need(true, Integer.MAX_VALUE, false);

    /** Live files first; of these the fewest copies, then those that clients work with. */
    private static final Comparator<Need> ORDER =
        Comparator.comparing(Need::hidden)
            .thenComparingInt(Need::good)
            .thenComparing(Need::inUse, Comparator.reverseOrder());

    @Override
    public int compareTo(Need other) {
      return ORDER.compare(this, other);
    }
  }

  private ReReplicationRules() {}

  /**
   * How many replicas a chunk is short of.
   *
   * @param holders chunkservers that have any replica, a stale or damaged one too
   * @param good those whose replica has every acknowledged byte
   * @param mayStillCome whether others may not have registered yet, since the master has just begun
   */
  static int missing(int replication, int holders, int good, boolean mayStillCome) {
    int expected = mayStillCome ? Math.min(replication, holders) : replication;
    return Math.max(0, expected - good);
  }

  /**
   * Who copies a chunk: others than those that have it. One with a stale or damaged replica is
   * taken only if there is no other; the copy takes its place.
   *
   * @param holders chunkservers that have any replica
   * @param alive chunkservers that are not suspected
   * @param maxCopies that a chunkserver takes part in
   */
  static List<Server> joiners(
      long chunkSize,
      List<Server> good,
      List<Server> holders,
      List<Server> alive,
      int missing,
      int maxCopies,
      RandomGenerator random) {
    List<Server> empty = new ArrayList<>(alive);
    empty.removeIf(server -> holders.contains(server) || !server.takesReplicas());
    Set<String> racks = new TreeSet<>();
    good.forEach(server -> racks.add(server.rack));
    List<Server> chosen =
        PlacementRules.choose(empty, racks, missing, chunkSize, maxCopies, random);
    List<Server> bad = new ArrayList<>(holders);
    bad.removeIf(server -> good.contains(server) || !alive.contains(server));
    chosen.forEach(server -> racks.add(server.rack));
    chosen.addAll(
        PlacementRules.choose(bad, racks, missing - chosen.size(), chunkSize, maxCopies, random));
    return chosen;
  }

  /**
   * Which replicas a chunk can do without, as there are more than it should have. It keeps as many
   * racks as it can, and leaves the fullest disks.
   *
   * @param good those whose replica has every acknowledged byte
   * @param leaving the node that the chunk moves away from; null if there is none
   */
  static List<Server> superfluous(List<Server> good, int replication, String leaving) {
    List<Server> kept = new ArrayList<>(good);
    List<Server> others = new ArrayList<>();
    Comparator<Server> order =
        Comparator.comparing((Server server) -> sharesRack(server, kept))
            .thenComparing(server -> server.node().equals(leaving))
            .thenComparingDouble(Server::fullness);
    while (kept.size() > replication) {
      Server next = Collections.max(kept, order);
      kept.remove(next);
      others.add(next);
    }
    return others;
  }

  static boolean sharesRack(Server server, List<Server> holders) {
    return holders.stream().filter(one -> one.rack.equals(server.rack)).count() > 1;
  }
}
