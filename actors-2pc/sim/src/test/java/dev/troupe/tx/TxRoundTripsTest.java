package dev.troupe.tx;

import dev.troupe.testkit.sim.RoundTrips;
import org.junit.jupiter.api.Test;

class TxRoundTripsTest extends TxScene {

  @Test
  void aTransferBetweenTwoTables() {
    begin("troupe.tx.resend-interval = 500ms");
    RoundTrips trips = new RoundTrips(world.sim, "two-phase commit");
    trips.count("read and change two local tables", i -> world.await(markBoth()));
    trips.check();
  }
}
