package dev.troupe.shards;

import dev.troupe.raft.kv.KvOp;
import dev.troupe.testkit.sim.RoundTrips;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The calls go to each node in turn, so the counts are those of a node that leads no group. */
class StoreRoundTripsTest extends StoreScene {

  StoreRoundTripsTest() {
    super(List.of(), "troupe.shards { retry-interval = 500ms, resolve-after = 1s }");
  }

  private static String node(int number) {
    return "n" + (number % 3 + 1);
  }

  @Test
  void commands() {
    grow("kv2", "kv3");
    RoundTrips trips = new RoundTrips(sim, "store");
    trips.countAtPort("`SET`", i -> call(node(i), KvOp.SET, FIRST, "a"));
    trips.countAtPort("`GET`", i -> call(node(i), KvOp.GET, FIRST));
    trips.countAtPort(
        "`MSET` across groups", i -> call(node(i), KvOp.MSET, FIRST, "a", MIDDLE, "b", LAST, "c"));
    trips.check();
  }
}
