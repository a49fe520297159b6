package dev.troupe.tx.site;

import java.util.Optional;

/**
 * What a failure detector says of other nodes. It may be late or wrong, so a site uses it only to
 * do earlier what a time limit would let it do anyway.
 */
@FunctionalInterface
public interface Hints {
  Hints NONE = node -> false;

  /** Whether the node is unreachable, or has left the cluster. */
  boolean suspects(String node);

  /** Why the coordinator will never again hear this process. */
  default Optional<String> whyShutOut() {
    return Optional.empty();
  }
}
