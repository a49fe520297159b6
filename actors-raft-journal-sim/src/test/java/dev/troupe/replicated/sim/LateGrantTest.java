package dev.troupe.replicated.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Random runs seldom freeze a node between its request for a free lease and the answer. */
class LateGrantTest {

  @Test
  void aGrantThatIsReadAfterItsTimeIsNoLease() {
    try (GroupWorld world = new GroupWorld(1, "LateGrantTest")) {
      Sim sim = world.sim;
      LeaseLoad lease = new LeaseLoad(world);
      world.start(lease::join);
      sim.runFor(Duration.ofSeconds(2));
      SimNode late = sim.node(GroupWorld.CLIENT);
      SimNode other = sim.node("n1");
      for (int round = 0; round < 8; round++) { // on waking, the answer races its timeout
        GroupWorld.MEMBERS.forEach(member -> sim.network().clog(member, late.name()));
        lease.acquire(late);
        sim.runFor(Duration.ofMillis(100));
        late.pause();
        GroupWorld.MEMBERS.forEach(member -> sim.network().unclog(member, late.name()));
        sim.runFor(Duration.ofSeconds(1));
        lease.acquire(other);
        sim.runFor(Duration.ofMillis(100));
        late.resume();
        sim.runFor(Duration.ofMillis(300));
        lease.release(other);
        sim.runFor(Duration.ofMillis(100));
      }
      assertThat(world.counts().of("leases granted")).isEqualTo(8);
    }
  }
}
