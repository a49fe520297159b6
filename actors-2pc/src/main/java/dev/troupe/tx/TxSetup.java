package dev.troupe.tx;

import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.site.Ended;
import dev.troupe.tx.site.Hints;
import dev.troupe.tx.site.SiteNetwork;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/**
 * All of the world that a site or client is given.
 *
 * @param coordinator the same for all that share a participant, as it orders their transactions
 */
public record TxSetup(
    @InternalApi TxSettings settings,
    Network network,
    NodeClock clock,
    RandomGenerator random,
    Site coordinator) {

  /** For simulations; an application calls {@link #of}. */
  @InternalApi
  public TxSetup {}

  /** With the system's settings, and the machine's clocks. */
  public static TxSetup of(ActorSystem<?> system, Network network, Site coordinator) {
    return new TxSetup(
        TxSettings.of(system.settings().config()),
        network,
        NodeClock.system(),
        new SecureRandom(),
        coordinator);
  }

  @InternalApi
  public TxSetup over(Network other) {
    return new TxSetup(settings, other, clock, random, coordinator);
  }

  /** For a site that confirms its run by {@link #whenConfirmed}, and not before each message. */
  @InternalApi
  public <M> void registerUnconfirmed(String actor, Class<M> type, ActorRef<? super M> receiver) {
    (network instanceof SiteNetwork own ? own.receiving() : network)
        .register(actor, type, receiver);
  }

  /** Runs the action, on any thread, if the site had no successor at this call. */
  @InternalApi
  public void whenConfirmed(Runnable action) {
    if (network instanceof SiteNetwork own && own.run() != null) {
      own.run().whenConfirmed(action);
    } else {
      action.run();
    }
  }

  /** None on a network that is the application's own. */
  @InternalApi
  public Hints hints() {
    return network instanceof SiteNetwork own ? own.hints() : Hints.NONE;
  }

  /**
   * Whether to stop waiting for a process. A suspicion counts only after some repeats of a message,
   * so that a false one lets quick transactions through.
   */
  @InternalApi
  public boolean seemsLost(Address process, long waitingSince) {
    return hasPassed(settings().longestPause(), waitingSince) && hints().suspects(process.node());
  }

  @InternalApi
  public long now() {
    return clock.monotonicNanos();
  }

  @InternalApi
  public boolean hasPassed(Duration time, long since) {
    return isOver(since + time.toNanos());
  }

  /** Why a site ends a transaction that has not voted since its client began it there. */
  @InternalApi
  public Optional<Refused> whyNotWait(Site site, Address client, long since) {
    if (hasPassed(settings.timeLimit(), since)) {
      return Optional.of(Ended.overTime(site));
    }
    return seemsLost(client, since) ? Optional.of(Ended.clientLost(site)) : Optional.empty();
  }

  @InternalApi
  public long after(Duration time) {
    return clock.monotonicNanos() + time.toNanos();
  }

  @InternalApi
  public boolean isOver(long deadline) {
    return clock.monotonicNanos() - deadline >= 0;
  }
}
