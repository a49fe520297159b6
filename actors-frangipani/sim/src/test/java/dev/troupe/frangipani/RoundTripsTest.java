package dev.troupe.frangipani;

import dev.troupe.testkit.sim.RoundTrips;
import org.junit.jupiter.api.Test;

/** A workstation is on a machine without Petal's servers or the lock server. */
class RoundTripsTest extends Scene {

  @Test
  void files() {
    sync("w1");
    RoundTrips trips = new RoundTrips(sim, "Frangipani");
    trips.count("create, write and close", i -> append("w1", "/a" + i, "text"));
    trips.count(
        "the same with a sync",
        i -> {
          append("w1", "/b" + i, "text");
          sync("w1");
        });
    trips.count("read another's file", i -> read("w2", "/b" + i));
    trips.check();
  }
}
