package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;

/**
 * A transaction that may not be atomic: its branch at a resource has ended without the coordinator.
 * It is kept until an operator {@linkplain Transactions#dismiss dismisses} it.
 *
 * @param site the name of the resource
 * @param committed what the resource was told to do, and the other sites have done
 * @param what what is known of the branch
 */
public record HeuristicOutcome(
    TxId id, String site, boolean committed, long sinceMillis, String what) implements KryoMessage {

  @Override
  public String toString() {
    return "%s was to %s at %s, but %s".formatted(id, committed ? "commit" : "abort", site, what);
  }
}
