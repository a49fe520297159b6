package dev.troupe.craq.manager;

import java.util.Comparator;

/**
 * Where the chains belong, by rendezvous hashing, a form of consistent hashing (CRAQ §3.2): each
 * chain ranks all nodes by a hash, and takes the first ones in that order. So heads and tails
 * spread, and a node that comes or goes moves only its own share.
 */
public final class Placement {
  private Placement() {}

  /** Puts the head first. */
  public static Comparator<String> order(int chain) {
    return Comparator.<String>comparingLong(node -> hash(node, chain))
        .thenComparing(Comparator.naturalOrder());
  }

  /** SplitMix64's mixing. A change would move the chains of every cluster. */
  private static long hash(String node, int chain) {
    long hash = (((long) node.hashCode() << Integer.SIZE) | chain) * 0x9E3779B97F4A7C15L;
    hash = (hash ^ (hash >>> 30)) * 0xBF58476D1CE4E5B9L;
    hash = (hash ^ (hash >>> 27)) * 0x94D049BB133111EBL;
    return hash ^ (hash >>> 31);
  }
}
