package dev.troupe.net.sim;

import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimPath;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.annotation.InternalApi;

/**
 * The two paths between the members of a cluster, and their faults: one path is slow or broken
 * while the other works, or a node knows no members for a while and sends everything on the lane.
 */
@InternalApi
public final class TwoPaths {
  /** For bulk, and for all messages to a node that is not known as a member. */
  public static final SimPath LANE = SimPath.FIRST;

  /** For the rest. */
  public static final SimPath REMOTING = SimPath.SECOND;

  private static final Duration EVERY = Duration.ofMillis(300);
  private static final int MAX_LASTING_MILLIS = 900;
  private static final int MAX_LAG_MILLIS = 150;

  private final Sim sim;
  private final List<String> nodes;
  private final Cancellable strikes;

  private TwoPaths(Sim sim) {
    this.sim = sim;
    this.nodes = names(sim);
    this.strikes = sim.events("paths", EVERY, this::strike);
  }

  /** Makes all nodes members that know each other, without any fault. */
  public static void open(Sim sim) {
    List<String> nodes = names(sim);
    nodes.forEach(from -> nodes.forEach(to -> sim.network().secondPath(from, to, true)));
  }

  /** Opens the paths, and begins with their faults. */
  public static TwoPaths begin(Sim sim) {
    open(sim);
    return new TwoPaths(sim);
  }

  /** Ends the faults; the two paths stay. */
  public void stop() {
    strikes.cancel();
    open(sim);
    for (SimPath path : SimPath.values()) {
      nodes.forEach(from -> impair(from, path, Duration.ZERO, 0));
    }
  }

  private static List<String> names(Sim sim) {
    return sim.nodes().stream().map(SimNode::name).toList();
  }

  private void strike() {
    RandomGenerator random = sim.random();
    String from = nodes.get(random.nextInt(nodes.size()));
    Duration lasting = Duration.ofMillis(random.nextInt(1, MAX_LASTING_MILLIS));
    SimPath path = random.nextBoolean() ? LANE : REMOTING;
    Duration lag = Duration.ofMillis(random.nextInt(1, MAX_LAG_MILLIS));
    switch (random.nextInt(4)) {
      case 0 -> forgetMembers(from, lag, lasting);
      case 1 -> impairFor(from, path, Duration.ZERO, 1, lasting);
      default -> impairFor(from, path, lag, 0, lasting);
    }
  }

  /** The lane is the slower one, so what is sent after the change overtakes. */
  private void forgetMembers(String from, Duration lag, Duration lasting) {
    sim.trace("KNOWS NO MEMBERS " + from);
    Consumer<Boolean> know = is -> nodes.forEach(to -> sim.network().secondPath(from, to, is));
    know.accept(false);
    sim.schedule(lasting, () -> know.accept(true));
    impairFor(from, LANE, lag, 0, lasting);
  }

  private void impairFor(String from, SimPath path, Duration lag, double drop, Duration lasting) {
    String name = path == LANE ? "LANE" : "REMOTING";
    sim.trace(name + " OF " + from + (drop > 0 ? " BREAKS" : " LAGS " + lag.toMillis() + " ms"));
    impair(from, path, lag, drop);
    sim.schedule(lasting, () -> impair(from, path, Duration.ZERO, 0));
  }

  private void impair(String from, SimPath path, Duration lag, double drop) {
    nodes.forEach(to -> sim.network().impair(from, to, path, lag, drop));
  }
}
