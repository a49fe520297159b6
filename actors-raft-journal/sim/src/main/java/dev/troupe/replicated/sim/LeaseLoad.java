package dev.troupe.replicated.sim;

import dev.troupe.replicated.RaftLease;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;

/** All nodes want one lease. */
final class LeaseLoad {
  private static final String NAME = "lease";

  private record Contender(SimNode node, RaftLease lease, BooleanSupplier alive) {}

  private final GroupWorld world;
  private final Map<String, Contender> contenders = new TreeMap<>();

  /** Those that were granted the lease, have not released it, and were not told of its loss. */
  private final Set<Contender> believers = new LinkedHashSet<>();

  private Contender lastHolder;
  private long lastToken;

  LeaseLoad(GroupWorld world) {
    this.world = world;
    world.sim.every(Duration.ofMillis(10), this::judge);
  }

  void join(SimNode node, ActorSystem<?> system) {
    RaftLease lease =
        (RaftLease) LeaseProvider.get(system).getLease(NAME, RaftLease.CONFIG_PATH, node.name());
    contenders.put(node.name(), new Contender(node, lease, GroupWorld.incarnationOf(node)));
  }

  void step() {
    SimNode node = world.sim.anyNode();
    if (world.sim.random().nextInt(5) == 0) {
      release(node);
    } else {
      acquire(node);
    }
  }

  void acquire(SimNode node) {
    world.count("calls");
    world.on(
        node,
        context -> {
          Contender own = contenders.get(node.name());
          own.lease().acquire(why -> onLost(own)).thenAccept(taken -> onAnswer(own, taken));
        });
  }

  private void onAnswer(Contender own, boolean taken) {
    world.count("answers");
    if (taken) {
      believers.add(own);
    }
  }

  private void onLost(Contender own) {
    world.count("leases lost");
    believers.remove(own);
  }

  void release(SimNode node) {
    world.on(
        node,
        context -> {
          Contender own = contenders.get(node.name());
          own.lease().release().whenComplete((done, failure) -> believers.remove(own));
        });
  }

  /** A frozen holder counts: what it would see if it woke now. */
  private List<Contender> holders() {
    return contenders.values().stream()
        .filter(one -> one.alive().getAsBoolean() && one.lease().checkLease())
        .toList();
  }

  private void judge() {
    List<Contender> holders = holders();
    if (holders.size() > 1) {
      world.sim.found(
          "a lease has one holder",
          holders.stream().map(one -> one.node().name()).toList().toString());
    }
    for (Contender holder : holders) {
      long token = holder.lease().token().orElseThrow();
      if (token != lastToken || !holder.equals(lastHolder)) {
        world.require(
            token > lastToken, "the tokens of a lease grow", token + " after " + lastToken);
        world.count("leases granted");
        lastToken = token;
        lastHolder = holder;
      }
    }
  }

  /** In the quiet: each node gets the lease in its turn. */
  void finish() {
    world.until(
        "a holder is told of its loss",
        () -> {},
        () ->
            believers.stream()
                .allMatch(one -> !one.alive().getAsBoolean() || one.lease().checkLease()));
    for (SimNode node : world.sim.nodes()) {
      Runnable turn =
          () -> {
            holders().forEach(holder -> release(holder.node()));
            acquire(node);
          };
      world.until(
          "a lease that is free can be had",
          turn,
          () -> holders().stream().anyMatch(one -> one.node().equals(node)));
    }
  }
}
