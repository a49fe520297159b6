package dev.troupe.vmft.protocol;

import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.vmft.VmSettings;
import dev.troupe.vmft.protocol.VmMessage.ToArbiter;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What the participants on one node share, and all that they know of the outside.
 *
 * @param incarnation drawn at each start of the node
 * @param executor for machines, compilers and files, none of which may hold up an actor
 * @param arbiter the node that has the arbiter, where known
 */
public record Host(
    String node,
    long incarnation,
    VmSettings settings,
    Network network,
    NodeClock clock,
    Alarm alarm,
    RandomGenerator random,
    Executor executor,
    Predicate<String> isKnown,
    Supplier<Optional<String>> arbiter) {

  public static final String ARBITER = "vm-arbiter";

  /** For one run of the arbiter, whose network is fenced. */
  public Host on(Network other) {
    return new Host(
        node, incarnation, settings, other, clock, alarm, random, executor, isKnown, arbiter);
  }

  public void send(String to, String actor, VmMessage message) {
    if (to.equals(node) || isKnown.test(to)) {
      network.send(new Address(to, "", 0, actor), message);
    }
  }

  public void sendToArbiter(ToArbiter message) {
    arbiter.get().ifPresent(there -> send(there, ARBITER, message));
  }

  public Instant timeOfDay() {
    return Instant.ofEpochMilli(clock.wallMillis());
  }

  public long now() {
    return clock.monotonicNanos();
  }

  public static String nameOfCopy(long guest) {
    return "vm-copy-" + Long.toHexString(guest);
  }
}
