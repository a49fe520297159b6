package dev.troupe.gfs.master.chunks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Plans moves of replicas, by how full the chunkservers will be after those that have begun (§4.3).
 * A chunkserver's share is the part of all bytes that its space is of all space.
 *
 * <p>Replicas go from those with more than their share to those with less. But a whole rack may be
 * above or below, since no chunk may lose a rack, and a few large chunks may be all that is above.
 * So they also go from any fuller chunkserver to one with too little, and within a rack from one
 * with too much to any emptier one.
 */
final class BalancePlan {

  /** One chunkserver. */
  static final class Share {
    final Server server;
    private final double space;
    private final double fair;
    private final double tolerance;
    private long used;

    /** Moves from or to it that are under way. */
    int moves;

    /** A move to it has failed, so it gets no more by this plan. */
    boolean failed;

    private Share(Server server, double mean, int percent, long minBytes) {
      this.server = server;
      this.space = space(server);
      this.fair = mean * space;
      this.tolerance = Math.max((double) minBytes, fair * percent / 100);
      this.used = server.usedBytes;
    }

    double fullness() {
      return used / space;
    }

    private double excess() {
      return used - fair;
    }

    private boolean hasTooMuch() {
      return excess() > tolerance;
    }

    private boolean hasTooLittle() {
      return -excess() > tolerance;
    }
  }

  private final Map<String, Share> byNode = new HashMap<>();
  private final List<Share> all = new ArrayList<>();

  /** In which a chunkserver has too much; none if there is only one rack. */
  private final Set<String> racksWithTooMuch = new HashSet<>();

  private final boolean oneHasTooLittle;

  /**
   * @param percent of its share that a chunkserver may have more or less
   * @param minBytes that it may have more or less in any case
   */
  BalancePlan(List<Server> servers, int percent, long minBytes) {
    double used = servers.stream().mapToDouble(server -> server.usedBytes).sum();
    double mean = used / servers.stream().mapToDouble(BalancePlan::space).sum();
    for (Server server : servers) {
      Share share = new Share(server, mean, percent, minBytes);
      all.add(share);
      byNode.put(server.node(), share);
    }
    if (!PlacementRules.isMisplaced(servers)) {
      all.stream().filter(Share::hasTooMuch).forEach(one -> racksWithTooMuch.add(one.server.rack));
    }
    oneHasTooLittle = all.stream().anyMatch(Share::hasTooLittle);
  }

  private static double space(Server server) {
    return Math.max(1.0, (double) server.usedBytes + server.freeBytes);
  }

  /** Null for one that takes no part. */
  Share of(Server server) {
    Share share = byNode.get(server.node());
    return share != null && share.server == server ? share : null;
  }

  /** Those that may get replicas. */
  List<Share> targets() {
    return all.stream()
        .filter(share -> share.excess() < 0 || racksWithTooMuch.contains(share.server.rack))
        .filter(share -> !share.failed)
        .toList();
  }

  /** The bytes beyond the tolerance, on the side where they are more. */
  long bytesToMove() {
    double over = 0;
    double under = 0;
    for (Share share : all) {
      over += Math.max(0, share.excess() - share.tolerance);
      under += Math.max(0, -share.excess() - share.tolerance);
    }
    return (long) Math.ceil(Math.max(over, under));
  }

  boolean mayGive(Share share) {
    return share != null && (share.excess() > 0 || oneHasTooLittle);
  }

  /**
   * Whether a replica should move. The two must end clearly closer to each other than they were,
   * else it would be moved back. And the chunk must not lose a rack by it.
   *
   * @param good the chunk's holders, {@code from} among them
   */
  static boolean helps(Share from, Share to, long bytes, List<Server> good) {
    double step = bytes / from.space + bytes / to.space;
    boolean withinRack = from.server.rack.equals(to.server.rack);
    return (to.hasTooLittle() || (from.hasTooMuch() && (withinRack || to.excess() < 0)))
        && from.fullness() - to.fullness() >= 0.75 * step
        && keepsRacks(from.server, to.server, good);
  }

  /** As {@link ReReplicationRules#superfluous} chooses, which ends the move. */
  private static boolean keepsRacks(Server from, Server to, List<Server> good) {
    List<Server> with = new ArrayList<>(good);
    with.add(to);
    return ReReplicationRules.sharesRack(from, with)
        || with.stream().noneMatch(server -> ReReplicationRules.sharesRack(server, with));
  }

  /** A move begins; with negative bytes, it has failed. */
  static void move(Share from, Share to, long bytes) {
    from.used -= bytes;
    to.used += bytes;
  }
}
