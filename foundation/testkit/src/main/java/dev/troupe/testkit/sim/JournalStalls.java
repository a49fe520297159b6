package dev.troupe.testkit.sim;

import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.annotation.InternalApi;

/**
 * Stalls a write of some nodes' journals, and floods their event-sourced actors meanwhile: the
 * first message of each class that reaches one of them comes in many copies.
 */
@InternalApi
public final class JournalStalls {
  /** A node setting under which a {@link #SMALL_FLOOD} fills a stash, so that runs stay short. */
  public static final String SMALL_STASH = "pekko.persistence.typed.stash-capacity = 64\n";

  public static final int SMALL_FLOOD = 128;

  private static final Duration EVERY = Duration.ofMillis(2_200);
  private static final int MIN_MILLIS = 200;
  private static final int MAX_MILLIS = 900;

  private final Sim sim;
  private final List<String> nodes;
  private final List<String> addressees;
  private final int copies;
  private Cancellable strikes;

  /** {@code addressees} are the actors' names in the network. */
  public JournalStalls(Sim sim, List<String> nodes, List<String> addressees, int copies) {
    this.sim = sim;
    this.nodes = nodes;
    this.addressees = addressees;
    this.copies = copies;
  }

  /** Strikes now and then, until {@link #stop}. */
  public JournalStalls begin() {
    strikes =
        sim.events(
            "stalls",
            EVERY,
            () -> strike(Duration.ofMillis(sim.random().nextInt(MIN_MILLIS, MAX_MILLIS))));
    return this;
  }

  /** Stalls the next write of each node, whenever that comes. */
  public void strike(Duration lasting) {
    sim.trace("TO STALL the journals of " + nodes + " for " + lasting.toMillis() + " ms");
    for (String node : nodes) {
      sim.node(node).disk().stallNextWrite(lasting, () -> flood(node, lasting));
    }
  }

  private void flood(String node, Duration lasting) {
    sim.trace("STALL AND FLOOD " + node);
    sim.network().flood(node, new Flood(addressees, copies, sim.now().plus(lasting).toNanos()));
  }

  /** A write that has stalled already still takes its time. */
  public void stop() {
    if (strikes != null) {
      strikes.cancel();
    }
    nodes.forEach(node -> sim.node(node).disk().callOffStall());
  }
}
