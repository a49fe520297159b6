package dev.troupe.raft;

import dev.troupe.raft.member.FinalSnapshot;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.Cancellable;

/** Plays the operator who restarts a simulated group's members with a behavior's next version. */
final class RollingUpgrade {
  private static final Duration SHORTEST = Duration.ofSeconds(8);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration CHECK_AGAIN = Duration.ofMillis(100);
  private static final int CALM_CHECKS = 20;
  private static final int MAX_REMEDIES = 3;

  private final Sim sim;
  private final Collection<String> divergences;
  private final Set<String> upgraded = new TreeSet<>();
  private final Set<String> begun = new TreeSet<>();

  /**
   * @param divergences a view of why members do not serve just now
   */
  RollingUpgrade(Sim sim, Collection<String> divergences) {
    this.sim = sim;
    this.divergences = divergences;
  }

  int versionOf(String node) {
    return upgraded.contains(node) ? 1 : 0;
  }

  /** Spreads the restarts over the faults, or over some seconds if those are shorter. */
  void during(Duration time, Runnable faults) {
    Duration span = time.compareTo(SHORTEST) < 0 ? SHORTEST : time;
    Duration period = span.dividedBy(sim.nodes().size() + 1L).plus(CHECK_AGAIN);
    Cancellable restarts = sim.events("upgrade", period, this::upgradeAny);
    faults.run();
    sim.runFor(span.minus(time));
    restarts.cancel();
    complete();
  }

  private void upgradeAny() {
    List<SimNode> old = sim.nodes().stream().filter(it -> !begun.contains(it.name())).toList();
    if (!old.isEmpty()) {
      upgrade(old.get(sim.random().nextInt(old.size())), sim.random().nextBoolean());
    }
  }

  private void upgrade(SimNode node, boolean inOrder) {
    sim.trace(node.name() + (inOrder ? " is stopped" : " is killed") + " for the next version");
    begun.add(node.name());
    Runnable replace =
        () -> {
          if (upgraded.add(node.name())) {
            node.crash();
            sim.schedule(Duration.ofMillis(sim.random().nextLong(50, 500)), node::restart);
          }
        };
    if (inOrder && node.isUp()) {
      Cancellable overdue = sim.schedule(STOP_LIMIT, replace);
      node.tell(
          new FinalSnapshot.Take(
              () -> {
                overdue.cancel();
                sim.schedule(Duration.ZERO, replace);
              }));
    } else {
      replace.run();
    }
  }

  /** Upgrades the remaining members in order. */
  private void complete() {
    for (SimNode node : sim.nodes()) {
      if (!begun.contains(node.name())) {
        upgrade(node, true);
      }
      sim.runUntil(
          "the member restarts", () -> upgraded.contains(node.name()) && node.isUp(), TIMEOUT);
    }
  }

  /** Follows the members' advice if crashes have left only commands of the first version. */
  void awaitTakeover() {
    for (int remedies = 0; !becomesCalm(); remedies++) {
      if (remedies == MAX_REMEDIES) {
        throw sim.failure("the next version takes over", String.join("\n", divergences));
      }
      sim.trace("the first version is started once more");
      upgraded.clear();
      begun.clear();
      sim.nodes().forEach(SimNode::crash);
      sim.nodes().forEach(SimNode::restart);
      var unused = becomesCalm(); // a member may have a snapshot that only the next one reads
      complete();
    }
  }

  private boolean becomesCalm() {
    int calm = 0;
    for (long left = TIMEOUT.dividedBy(CHECK_AGAIN); left > 0 && calm < CALM_CHECKS; left--) {
      sim.runFor(CHECK_AGAIN);
      calm = divergences.isEmpty() ? calm + 1 : 0;
    }
    return calm == CALM_CHECKS;
  }
}
