package dev.troupe.craq;

import dev.troupe.testkit.sim.RoundTrips;
import org.junit.jupiter.api.Test;

/** The calls go to each member of the chain in turn. */
class RoundTripsTest extends OneChain {

  @Test
  void items() {
    start("troupe.craq.repeat-after = 200ms");
    RoundTrips trips = new RoundTrips(sim, "CRAQ");
    trips.countAtPort("`set`", i -> set(member(i % 3), KEY, "v" + i));
    trips.countAtPort("`get`", i -> get(member(i % 3), KEY));
    trips.check();
  }
}
