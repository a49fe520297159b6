package dev.troupe.craq.protocol;

import java.util.List;

/** All that a node's router accepts. */
public interface RouterInput {

  enum Signal implements RouterInput {
    SUBMITTED,
    /** The node has a lease again. */
    LEASED,
    TICK
  }

  record Configure(List<Chain> chains) implements RouterInput {}
}
