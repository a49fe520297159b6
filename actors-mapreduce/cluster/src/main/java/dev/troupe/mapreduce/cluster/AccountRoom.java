package dev.troupe.mapreduce.cluster;

import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.mapreduce.scratch.ScratchRoom;

/** The room that the node's disk budget leaves to jobs. */
record AccountRoom(DiskAccount account) implements ScratchRoom {
  @Override
  public long measure() {
    return account.measure();
  }

  @Override
  public long recount() {
    return account.recount();
  }

  @Override
  public String limit() {
    return account.limit();
  }
}
