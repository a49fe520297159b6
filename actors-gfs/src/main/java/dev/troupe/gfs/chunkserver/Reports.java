package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage.Register;
import dev.troupe.gfs.GfsMessage.Report;
import dev.troupe.gfs.GfsMessage.ReportWanted;
import dev.troupe.gfs.ReplicaReport;
import java.util.ArrayList;
import java.util.List;

/** Tells the master which replicas are here (§2.6.2), as {@code Registrations} describes. */
final class Reports {

  private final World world;
  private int round;

  /** Whether the master has not answered the last offer yet. */
  private boolean offered;

  /** Until when the master counts as one that asks for parts. */
  private long asksUntil;

  Reports(World world) {
    this.world = world;
  }

  /** All is to be told anew. */
  void begin() {
    round++;
    offered = false;
    asksUntil = world.now();
  }

  /**
   * Registers, or offers to.
   *
   * @return whether a heartbeat must follow, see {@link #heartbeatAnswered}
   */
  boolean offer() {
    offered = world.replicas.size() > GfsLimits.FEW_REPLICAS;
    if (offered) {
      send(-round, false, List.of());
    } else {
      sendUnasked();
    }
    return offered;
  }

  /** A master that answers the heartbeat but not the offer before it is of release 0.2. */
  void heartbeatAnswered() {
    if (offered && world.now() - asksUntil >= 0) {
      sendUnasked();
    }
    offered = false;
  }

  void wanted(ReportWanted ask) {
    if (ask.life() != world.life) {
      return;
    }
    asksUntil = world.now() + 2 * world.settings.heartbeat().toNanos();
    if (ask.most() > 0) {
      List<ReplicaReport> part = new ArrayList<>();
      long upTo = collect(ask.after(), Math.min(GfsLimits.REPORT_PART, ask.most()), part);
      world.send(
          ask.master(),
          new Report(world.self.node(), world.life, ask.round(), ask.after(), upTo, part));
    }
  }

  private void sendUnasked() {
    long after = Long.MIN_VALUE;
    for (int number = 0; after != Long.MAX_VALUE; number++) {
      List<ReplicaReport> part = new ArrayList<>();
      after = collect(after, GfsLimits.REPORT_PART, part);
      send(number, after == Long.MAX_VALUE, part);
    }
  }

  private void send(int number, boolean last, List<ReplicaReport> part) {
    world.send(
        world.master,
        new Register(world.self, world.life, world.settings.rack(), number, last, part));
  }

  /** Returns the last handle of the part, or {@code Long.MAX_VALUE} if none follows. */
  private long collect(long after, int most, List<ReplicaReport> part) {
    for (Replica replica : world.replicas.tailMap(after, false).values()) {
      if (part.size() == most) {
        return part.get(most - 1).handle();
      }
      // One whose log is damaged has version 0: stale for the master, who has it deleted.
      if (replica.stored() != null && !replica.leaving) {
        part.add(
            new ReplicaReport(
                replica.handle,
                replica.stored().version(),
                replica.stored().length(),
                replica.isTorn()));
      }
    }
    return Long.MAX_VALUE;
  }
}
