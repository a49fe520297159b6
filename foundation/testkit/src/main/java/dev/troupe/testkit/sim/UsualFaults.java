package dev.troupe.testkit.sim;

import java.time.Duration;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.annotation.InternalApi;

/**
 * What goes wrong in whole runs of a system whose nodes keep files: bad links, a {@link Nemesis}
 * with all that it knows, and now and then the power of all nodes at once.
 */
@InternalApi
public final class UsualFaults {

  private static final LinkProfile LINKS =
      LinkProfile.between(Duration.ofNanos(200_000), Duration.ofMillis(5))
          .withDrop(0.01)
          .withDuplicate(0.03)
          .withReorder(0.05);

  private static final NemesisPlan NEMESIS =
      NemesisPlan.all().every(Duration.ofMillis(400), Duration.ofMillis(1_500)).atMostDown(2);

  private final Nemesis nemesis;
  private final Cancellable power;

  /** Cancelling a timer does not take back a turn that is due already. */
  private boolean stopped;

  private UsualFaults(Sim sim) {
    this.nemesis = sim.nemesis(NEMESIS);
    this.power = sim.events("power", Duration.ofSeconds(3), () -> mayFail(sim, stopped));
  }

  /** Begins with them. */
  public static UsualFaults begin(Sim sim) {
    sim.network().usual(LINKS);
    return new UsualFaults(sim);
  }

  /** The power of all nodes; each comes back by itself. */
  public static void mayFail(Sim sim, boolean stopped) {
    if (stopped || sim.random().nextInt(5) > 0) {
      sim.trace("the power stays");
      return;
    }
    for (SimNode node : sim.nodes()) {
      node.crash();
      sim.schedule(Duration.ofMillis(sim.random().nextLong(50, 1_000)), node::restart);
    }
  }

  /** Ends them and heals everything; messages are lost, doubled and reordered as before. */
  public void stop() {
    stopped = true;
    power.cancel();
    nemesis.stop();
  }
}
