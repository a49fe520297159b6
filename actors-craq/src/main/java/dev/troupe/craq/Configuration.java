package dev.troupe.craq;

import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The manager's durable state, which it sends to the nodes whole.
 *
 * @param cluster drawn when the chains were founded; 0 before
 * @param version grows with each event
 * @param longestLeaseNanos that any manager has granted; a new one waits it out
 * @param drained the nodes that take no chains
 */
record Configuration(
    long cluster, long version, long longestLeaseNanos, List<Chain> chains, Set<String> drained)
    implements KryoMessage {

  static final Configuration NONE = new Configuration(0, 0, 0, List.of(), Set.of());

  /** What the manager journals. */
  sealed interface Event extends KryoMessage {}

  record Founded(long cluster, List<Chain> chains) implements Event {}

  record ChainsChanged(List<Chain> chains) implements Event {}

  record DrainedChanged(Set<String> drained) implements Event {}

  record LeaseRaised(long nanos) implements Event {}

  Configuration after(Event event) {
    long next = version + 1;
    if (event instanceof Founded founded) {
      return new Configuration(
          founded.cluster(), next, longestLeaseNanos, founded.chains(), drained);
    }
    if (event instanceof ChainsChanged changed) {
      List<Chain> all = new ArrayList<>(chains);
      changed.chains().forEach(chain -> all.set(chain.number(), chain));
      return new Configuration(cluster, next, longestLeaseNanos, List.copyOf(all), drained);
    }
    if (event instanceof DrainedChanged changed) {
      return new Configuration(cluster, next, longestLeaseNanos, chains, changed.drained());
    }
    return new Configuration(cluster, next, ((LeaseRaised) event).nanos(), chains, drained);
  }

  Event withDrained(String node, boolean is) {
    Set<String> next = new TreeSet<>(drained);
    next.remove(node);
    if (is) {
      next.add(node);
    }
    return new DrainedChanged(next);
  }
}
