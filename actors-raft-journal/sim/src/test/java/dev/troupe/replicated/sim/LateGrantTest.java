package dev.troupe.replicated.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Random runs seldom hold a node up between its request for a free lease and the answer. */
class LateGrantTest {

  @Test
  void aGrantThatIsReadAfterItsTimeIsNoLease() {
    try (GroupWorld world = new GroupWorld(1, "LateGrantTest")) {
      Sim sim = world.sim;
      LeaseLoad lease = new LeaseLoad(world);
      world.start(lease::join);
      sim.runFor(Duration.ofSeconds(2));
      SimNode late = sim.node(GroupWorld.CLIENT);
      late.slowDown("pekko.actor.default-dispatcher", Duration.ofSeconds(1));
      lease.acquire(late);
      sim.runFor(Duration.ofSeconds(12));
      assertThat(world.counts().of("leases granted")).isZero();

      late.slowDown("pekko.actor.default-dispatcher", Duration.ZERO);
      lease.finish();
    }
  }
}
