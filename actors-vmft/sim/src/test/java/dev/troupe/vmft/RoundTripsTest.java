package dev.troupe.vmft;

import dev.troupe.testkit.sim.RoundTrips;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The requests go to each node's gateway in turn. */
class RoundTripsTest {

  @Test
  void requests() {
    try (VmWorld world = new VmWorld(1, "", "vm-machines.simulated-delay-max = 20us")) {
      Load load = new Load(world);
      world.runGuest();
      List<SimClient> clients = VmWorld.HOSTS.stream().map(load::connect).toList();
      RoundTrips trips = new RoundTrips(world.sim, "VM FT");
      trips.countAtPort("request", i -> load.visit(clients.get(i % clients.size())));
      trips.check();
    }
  }
}
