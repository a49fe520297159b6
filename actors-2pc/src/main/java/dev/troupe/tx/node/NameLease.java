package dev.troupe.tx.node;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.tx.Site;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.coordinator.NameLeases;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Claim;
import dev.troupe.tx.protocol.TxMessage.GetTimestamp;
import dev.troupe.tx.protocol.TxMessage.NameHeld;
import dev.troupe.tx.protocol.TxMessage.Reply;
import dev.troupe.tx.site.Hints;
import dev.troupe.tx.site.SiteNetwork;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An application's lease on its name. Two processes of one name would acknowledge each other's
 * commits, so a process says nothing to the coordinator under its name without the lease.
 */
public final class NameLease implements Hints {
  private static final Logger LOG = LoggerFactory.getLogger("dev.troupe.tx.TxApplication");
  private static final Duration RENEWAL = Duration.ofSeconds(1);

  /** A holder that is heard for so long after our first claim is neither dead nor stopping. */
  private static final Duration OVERLAP = Duration.ofSeconds(2);

  private record Tick() implements SiteCommand {}

  private final TxSetup setup;
  private final String name;
  private final long incarnation;
  private volatile boolean granted;
  private volatile long askedAt;
  private volatile String refusal;
  private Optional<Long> deniedSince = Optional.empty();

  /**
   * @param setup with a network that does not go by this name, since a connection under it would
   *     replace that of the holder
   */
  public NameLease(TxSetup setup, String name) {
    this.setup = setup;
    this.name = name;
    this.incarnation = setup.random().nextLong();
  }

  /** The setup for the process's client and participants. */
  public TxSetup guarding(Network named) {
    return setup.over(new SiteNetwork(named, (to, message) -> send(named, to, message), this));
  }

  private void send(Network named, Address to, KryoMessage message) {
    boolean holds = granted && !setup.hasPassed(NameLeases.LEASE, askedAt);
    if (holds || !to.actor().equals(Site.actor(setup.coordinator().name()))) {
      named.send(to, message);
    }
  }

  @Override
  public boolean suspects(String node) {
    return false;
  }

  @Override
  public Optional<String> whyShutOut() {
    return Optional.ofNullable(refusal);
  }

  public Behavior<SiteCommand> behavior() {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Tick(), setup.settings().resendInterval());
          return Behaviors.setup(
              context ->
                  claiming(setup.network().register("tx.lease", Reply.class, context.getSelf())));
        });
  }

  private Behavior<SiteCommand> claiming(Address self) {
    claim(self, false);
    return Behaviors.receive(SiteCommand.class)
        .onMessage(Tick.class, tick -> claim(self, false))
        .onMessage(Reply.class, this::onReply)
        .onSignal(PostStop.class, stop -> claim(self, true))
        .build();
  }

  private Behavior<SiteCommand> claim(Address self, boolean ends) {
    granted &= !ends;
    if (!granted || setup.hasPassed(RENEWAL, askedAt)) {
      Claim claim = new Claim(name, incarnation, granted, ends);
      Caller caller = new Caller(self, setup.now());
      setup.coordinator().send(setup.network(), new GetTimestamp(caller, true, claim, null));
    }
    return Behaviors.same();
  }

  /** A reply's number is the time of its claim, from which the lease counts. */
  private Behavior<SiteCommand> onReply(Reply reply) {
    if (!(reply.answer() instanceof NameHeld other)) {
      askedAt = reply.number();
      granted = true;
      deniedSince = Optional.empty();
      return Behaviors.same();
    }
    granted = false;
    deniedSince = Optional.of(deniedSince.orElseGet(setup::now));
    if (reply.number() - other.silentNanos() - deniedSince.get() < OVERLAP.toNanos()) {
      return Behaviors.same();
    }
    refusal =
        "another running process has the name %s: give each its own, and start this one again"
            .formatted(name);
    LOG.error(refusal);
    return Behaviors.stopped();
  }
}
