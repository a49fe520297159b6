package dev.troupe.vmft.arbiter;

import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.VmMessage.Heartbeat;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;

/** A guest's checkpoint on a node that is up, as the arbiter has heard of it. */
record HeldCheckpoint(Heartbeat holder, long epoch, Optional<Instant> time) {

  /**
   * The epoch comes first, because the nodes' clocks may differ. One without a time was written at
   * a stop, so it is the last of its epoch.
   */
  static Optional<HeldCheckpoint> newest(Nodes nodes, Guest guest) {
    return nodes.up().stream()
        .map(
            node ->
                new HeldCheckpoint(
                    node,
                    node.checkpoints().getOrDefault(guest.id(), 0L),
                    Optional.ofNullable(node.checkpointTimes().get(guest.id()))))
        .filter(held -> held.epoch >= guest.course().origin())
        .max(
            Comparator.comparingLong(HeldCheckpoint::epoch)
                .thenComparing(held -> held.time.orElse(Instant.MAX)));
  }

  String describe() {
    return "the checkpoint of "
        + time.map(at -> at.truncatedTo(ChronoUnit.SECONDS).toString()).orElse("epoch " + epoch);
  }
}
