package dev.troupe.raft;

import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;

/** Lets a behavior's timers fire within a run of some seconds, and demands that they do. */
final class TimerWatch {
  /** Simulated clocks count nanoseconds in a long. */
  private static final Duration LONGEST_OUTAGE = Duration.ofDays(3_650);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Sim sim;
  private long index;
  private long nextDue = Long.MAX_VALUE;
  private long lastDue;
  private long passed;
  private boolean stopped;

  TimerWatch(Sim sim) {
    this.sim = sim;
  }

  /** Takes the timers of the member that is furthest. */
  void applied(long entry, long next, long last) {
    if (entry >= index) {
      index = entry;
      nextDue = next;
      lastDue = last;
    }
  }

  /** Switches all members off until the last timer is due, which costs no heartbeats. */
  void skipToLastTimer() {
    if (nextDue == Long.MAX_VALUE) {
      return;
    }
    long now = sim.nodes().stream().mapToLong(it -> it.clock().wallMillis()).min().orElseThrow();
    passed = Math.min(lastDue, now + LONGEST_OUTAGE.toMillis());
    if (passed > now) {
      Duration outage = Duration.ofMillis(passed - now);
      sim.trace("all members are off for " + outage);
      sim.nodes().forEach(SimNode::crash);
      sim.nodes().forEach(node -> node.clock().jumpWall(outage));
      sim.nodes().forEach(SimNode::restart);
    }
  }

  /** No timer fires afterwards, so that the members can come to rest. */
  void awaitFirings() {
    if (nextDue <= passed) {
      sim.runUntil("each timer fires", () -> nextDue > passed, TIMEOUT);
    }
    stopped = true;
  }

  boolean isStopped() {
    return stopped;
  }
}
