package dev.troupe.app.node.formation;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What each node tells all the others every second, whether they share a Pekko cluster or not.
 *
 * @param from who tells it
 * @param term in which it leads the store's group; 0 if it does not
 * @param cluster the members of its Pekko cluster that count, itself among them; nobody if it is in
 *     none
 * @param invited by the one who leads: a node of another Pekko cluster that is to leave that one
 */
@Growing
public record Beacon(
    Incarnation from, long term, SortedSet<Incarnation> cluster, Optional<Incarnation> invited)
    implements KryoMessage {

  public Beacon {
    cluster = Collections.unmodifiableSortedSet(new TreeSet<>(cluster));
  }

  boolean isInCluster() {
    return cluster.contains(from);
  }
}
