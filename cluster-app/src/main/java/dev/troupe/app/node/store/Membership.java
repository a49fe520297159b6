package dev.troupe.app.node.store;

import dev.troupe.raft.Configuration;
import java.util.Optional;

/** What a node's log says of its own place in the store's group. */
enum Membership {
  /** It waits to be added, and has no log. */
  WAITING("no leader known: waits to be added, see `troupe members add --help`"),
  /** It is a member, with a vote or without. */
  MEMBER("no leader known"),
  /** It was a member, and is none any more. */
  REMOVED("removed from the store's group, and serves nobody: stop this node"),
  /** It joins, and its log names others alone: that ends before it came, or behind its time. */
  OUTSIDE("no leader known: removed from the store's group, or not added yet");

  private final String problem;

  Membership(String problem) {
    this.problem = problem;
  }

  /**
   * @param joins {@code troupe.node.joins}: else the node was a member from the group's beginning
   */
  static Membership atStart(boolean joins) {
    return joins ? WAITING : MEMBER;
  }

  /** What is known once its member has told who is in the group. */
  Membership after(String self, Configuration configuration) {
    if (configuration.isEmpty()) { // it did not answer
      return this;
    }
    if (configuration.isMember(self)) {
      return MEMBER;
    }
    return this == MEMBER || this == REMOVED ? REMOVED : OUTSIDE;
  }

  /** Why clients are not served now, if they are not. */
  Optional<String> problem(boolean hasLeader) {
    return hasLeader && this != REMOVED ? Optional.empty() : Optional.of(problem);
  }
}
