package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage.Register;
import dev.troupe.gfs.GfsMessage.Report;
import dev.troupe.gfs.GfsMessage.ReportWanted;
import dev.troupe.gfs.protocol.ReplicaReport;
import java.util.ArrayList;
import java.util.List;

/** Tells the master which replicas are here (§2.6.2), as {@code Registrations} describes. */
final class Reports {

  private final World world;
  private int round;

  Reports(World world) {
    this.world = world;
  }

  /** All is to be told anew. */
  void begin() {
    round++;
  }

  /** Registers a few replicas at once. It only offers more, and then returns true. */
  boolean offer() {
    boolean many = world.replicas.size() > GfsLimits.FEW_REPLICAS;
    List<ReplicaReport> few = new ArrayList<>();
    if (!many) {
      collect(Long.MIN_VALUE, GfsLimits.FEW_REPLICAS, few);
    }
    world.send(
        world.master,
        new Register(
            world.self, world.incarnation, world.settings.rack(), many ? -round : 0, !many, few));
    return many;
  }

  void wanted(ReportWanted ask) {
    if (ask.incarnation() == world.incarnation && ask.most() > 0) {
      List<ReplicaReport> part = new ArrayList<>();
      long upTo = collect(ask.after(), Math.min(GfsLimits.REPORT_PART, ask.most()), part);
      world.send(
          ask.master(),
          new Report(world.self.node(), world.incarnation, ask.round(), ask.after(), upTo, part));
    }
  }

  /** Returns the last handle of the part, or {@code Long.MAX_VALUE} if none follows. */
  private long collect(long after, int max, List<ReplicaReport> part) {
    for (Replica replica : world.replicas.tailMap(after, false).values()) {
      if (part.size() == max) {
        return part.get(max - 1).handle();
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
