package dev.troupe.frangipani.cluster;

import org.apache.pekko.annotation.InternalApi;

/**
 * Which Petal servers a cluster is meant to have, for a program that keeps such a list. Petal's
 * manager asks at each heartbeat, and the answers must not block.
 */
@InternalApi
public interface ServerRoster {
  /**
   * How many, dead or alive. Petal demands {@code least-copies} copies, or this number if it is
   * smaller. So in doubt say many: a cluster that is still forming must not pass for a small one.
   */
  int count();

  /** Whether the server of this node is to hand its partitions to the others. */
  boolean isRetiring(String node);
}
