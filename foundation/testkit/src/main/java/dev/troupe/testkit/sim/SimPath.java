package dev.troupe.testkit.sim;

/**
 * One of two connections from one node to another. They share the link's cuts, clogs and profile;
 * each keeps an order of its own, and can be slow or lossy alone.
 */
public enum SimPath {
  /** Every link has it. */
  FIRST,

  /** Only after {@link SimNetwork#secondPath}; without it, its messages take the first. */
  SECOND
}
