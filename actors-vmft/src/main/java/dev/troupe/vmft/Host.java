package dev.troupe.vmft;

import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.vmft.VmMessage.ToArbiter;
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
record Host(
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

  static final String ARBITER = "vm-arbiter";

  /** For one run of the arbiter, whose network is fenced. */
  Host on(Network other) {
    return new Host(
        node, incarnation, settings, other, clock, alarm, random, executor, isKnown, arbiter);
  }

  void send(String to, String actor, VmMessage message) {
    if (to.equals(node) || isKnown.test(to)) {
      network.send(new Address(to, "", 0, actor), message);
    }
  }

  void sendToArbiter(ToArbiter message) {
    arbiter.get().ifPresent(there -> send(there, ARBITER, message));
  }

  Instant timeOfDay() {
    return Instant.ofEpochMilli(clock.wallMillis());
  }

  long now() {
    return clock.monotonicNanos();
  }

  static String nameOfCopy(long guest) {
    return "vm-copy-" + Long.toHexString(guest);
  }
}
