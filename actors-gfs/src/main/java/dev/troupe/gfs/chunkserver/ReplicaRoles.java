package dev.troupe.gfs.chunkserver;

import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The few replicas that are a primary or a secondary, so that ticks and heartbeats cost nothing for
 * the idle ones, and those keep no role in the heap.
 */
final class ReplicaRoles {

  /** A secondary is forgotten, as in a restart, when it was idle for so many of its timeouts. */
  private static final int IDLE_TIMEOUTS = 10;

  private final World world;
  private final Set<Replica> primaries = new LinkedHashSet<>();

  /** Those of them that have mutations under way. */
  private final Set<Replica> ordering = new LinkedHashSet<>();

  /** With the time of their last append, the oldest first. */
  private final Map<Replica, Long> secondaries = new LinkedHashMap<>(16, 0.75f, true);

  ReplicaRoles(World world) {
    this.world = world;
  }

  void granted(Replica replica) {
    primaries.add(replica);
  }

  void appending(Replica replica) {
    if (replica.primary != null) {
      ordering.add(replica);
    } else {
      secondaries.put(replica, world.now());
    }
  }

  /** Lets the primaries repeat what has no answer. */
  void tick() {
    ordering.removeIf(ReplicaRoles::isIdle);
    List.copyOf(ordering).stream()
        .filter(replica -> replica.primary != null)
        .forEach(replica -> replica.primary.tick());
  }

  boolean needTicks() {
    return !ordering.isEmpty();
  }

  /** Whether all that was ordered as a primary is finished. */
  boolean areIdle() {
    return ordering.stream().allMatch(ReplicaRoles::isIdle);
  }

  private static boolean isIdle(Replica replica) {
    return replica.primary == null || replica.primary.isIdle();
  }

  /** The replicas whose primaries may order mutations, or have some under way. */
  Collection<Replica> primaries() {
    primaries.removeIf(replica -> replica.primary == null);
    return primaries;
  }

  /** Ends the roles that are over. */
  void expire() {
    for (Iterator<Replica> all = primaries().iterator(); all.hasNext(); ) {
      Replica replica = all.next();
      if (!replica.primary.mayOrder() && replica.primary.isIdle() && replica.isIdle()) {
        all.remove();
        replica.primary.end("the lease is over");
        // Else it stays, or a late grant could begin this version's serial numbers again.
        if (replica.stored() == null || replica.stored().grownInVersion()) {
          replica.primary = null;
        }
      }
    }
    long idle = world.settings.secondaryTimeout().multipliedBy(IDLE_TIMEOUTS).toNanos();
    for (var all = secondaries.entrySet().iterator(); all.hasNext(); all.remove()) {
      Map.Entry<Replica, Long> oldest = all.next();
      if (world.now() - oldest.getValue() < idle) {
        break;
      }
      if (oldest.getKey().isIdle() && oldest.getKey().stored() != null) {
        forgetSecondary(oldest.getKey());
      }
    }
  }

  /** One that has not grown belongs to a later version, and may wait for its first data. */
  private static void forgetSecondary(Replica replica) {
    if (replica.stored().grownInVersion()) {
      replica.secondary = null;
    }
  }
}
