package dev.troupe.craq;

import java.util.List;

/**
 * The chains as the manager sees them. The numbers come from the nodes' last heartbeats.
 *
 * @param chains by their numbers; empty until the manager has founded them
 * @param nodes those that the manager has heard of lately, by name
 * @param settled whether each chain has the members that it should have, in their order, and all of
 *     them serve
 */
public record CraqStatus(List<ChainStatus> chains, List<NodeStatus> nodes, boolean settled) {
  /** What a member does. */
  public enum State {
    JOINING,
    HEAD,
    MIDDLE,
    TAIL,
    /** Head and tail at once. */
    ALONE,
    /** Also a member that the manager does not hear. */
    WITHOUT_LEASE,
    /** It has no copy. */
    REMOVED
  }

  /**
   * One chain.
   *
   * @param epoch grows with each change of the chain
   * @param members from head to tail, and then the one that joins
   * @param items with those that have expired and are not yet deleted
   * @param bytes of their keys and values
   */
  public record ChainStatus(
      int number, long epoch, List<MemberStatus> members, long items, long bytes) {}

  /**
   * A node's part in a chain.
   *
   * @param committed the number of the last write that it knows to be committed
   * @param lag how many writes it holds and does not know to be committed; for one that joins, how
   *     many it is behind the tail
   */
  public record MemberStatus(String node, State state, long committed, long lag) {}

  /**
   * A node that may hold chains.
   *
   * @param alive whether it has a lease
   * @param full whether its disk has too little space
   */
  public record NodeStatus(String name, boolean alive, boolean drained, boolean full) {}

  /** How many chains have this node as a member, or as the one that joins. */
  public int chainsOn(String node) {
    return (int)
        chains.stream()
            .filter(chain -> chain.members().stream().anyMatch(on -> on.node().equals(node)))
            .count();
  }
}
