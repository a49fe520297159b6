package dev.troupe.tx;

import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * All of the world that a site or client is given.
 *
 * @param coordinator the same for all that share a participant, as it orders their transactions
 */
public record TxSetup(
    TxSettings settings,
    Network network,
    NodeClock clock,
    RandomGenerator random,
    Site coordinator) {

  /** With the system's settings, and the machine's clocks. */
  public static TxSetup of(ActorSystem<?> system, Network network, Site coordinator) {
    return new TxSetup(
        TxSettings.of(system.settings().config()),
        network,
        NodeClock.system(),
        new SecureRandom(),
        coordinator);
  }

  TxSetup over(Network other) {
    return new TxSetup(settings, other, clock, random, coordinator);
  }

  /** None on a network that is the application's own. */
  Hints hints() {
    return network instanceof SiteNetwork own ? own.hints() : Hints.NONE;
  }

  long after(Duration time) {
    return clock.monotonicNanos() + time.toNanos();
  }

  boolean isOver(long deadline) {
    return clock.monotonicNanos() - deadline >= 0;
  }
}
