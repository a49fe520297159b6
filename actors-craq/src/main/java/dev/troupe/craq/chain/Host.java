package dev.troupe.craq.chain;

import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.protocol.Caller;
import dev.troupe.craq.protocol.CraqMessage;
import dev.troupe.craq.protocol.CraqMessage.Answer;
import dev.troupe.craq.protocol.CraqMessage.Reply;
import dev.troupe.craq.protocol.CraqMessage.ToManager;
import dev.troupe.craq.protocol.Outbox;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What the participants on one node share, and all that they know of the outside.
 *
 * @param outbox lies below the network of all but the manager
 * @param isKnown whether the network can find a node by its name
 * @param manager the node that has the manager, where known
 * @param lease the server's; null while it has none of this incarnation
 * @param denial why the manager grants none, if it has said so
 */
public record Host(
    String node,
    CraqSettings settings,
    Network network,
    Outbox outbox,
    NodeClock clock,
    RandomGenerator random,
    Predicate<String> isKnown,
    Supplier<Optional<String>> manager,
    Meters meters,
    AtomicReference<Lease> lease,
    AtomicReference<Optional<String>> denial) {

  public static final String ROUTER = "craq-router";

  public static final String MANAGER = "craq-manager";

  public Host(
      String node,
      CraqSettings settings,
      Network network,
      Outbox outbox,
      NodeClock clock,
      RandomGenerator random,
      Predicate<String> isKnown,
      Supplier<Optional<String>> manager) {
    this(
        node,
        settings,
        network,
        outbox,
        clock,
        random,
        isKnown,
        manager,
        new Meters(),
        new AtomicReference<>(),
        new AtomicReference<>(Optional.empty()));
  }

  /** For one run of the manager, whose network is fenced. */
  public Host on(Network other) {
    return new Host(
        node, settings, other, outbox, clock, random, isKnown, manager, meters, lease, denial);
  }

  public void send(String to, String actor, CraqMessage message) {
    if (to.equals(node) || isKnown.test(to)) {
      network.send(new Address(to, "", 0, actor), message);
    }
  }

  public void sendToManager(ToManager message) {
    manager.get().ifPresent(there -> send(there, MANAGER, message));
  }

  public void reply(Caller caller, int chain, Answer answer) {
    send(caller.node(), ROUTER, new Reply(chain, caller.session(), caller.number(), answer));
  }

  public long now() {
    return clock.monotonicNanos();
  }

  /** Whether the node has a lease at this moment, and the chain is still in this epoch. */
  boolean mayRead(int chain, long epoch) {
    Lease held = lease.get();
    return held != null && held.chain(chain).epoch() == epoch && held.isValid(now());
  }
}
