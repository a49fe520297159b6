package dev.troupe.aurora.volume;

import dev.troupe.testkit.sim.RoundTrips;
import org.junit.jupiter.api.Test;

/** A statement reaches the volume only for its commit, and for pages that no cache has. */
class RoundTripsTest extends Scripted {

  @Test
  void pages() {
    start(3, "troupe.aurora.volume { batch-bytes = 64 KiB, max-redo-bytes = 1 MiB }");
    RoundTrips trips = new RoundTrips(sim, "Aurora");
    trips.countAtPort("commit at the writer", i -> write(i + 1, i));
    String replica = replicas().get(0);
    trips.countAtPort("read at a replica", i -> read(replica, 0, i));
    trips.check();
  }
}
