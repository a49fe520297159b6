package dev.troupe.zookeeper;

import dev.troupe.raft.StateMachine;
import dev.troupe.zookeeper.machine.Applied;
import dev.troupe.zookeeper.machine.ZooKeeperMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A member's real state machine, whose steps the judges see too. */
final class JudgedMachine implements StateMachine {
  private final SimEnsemble ensemble;
  private final String member;
  private final ZooKeeperMachine machine;
  private final List<Applied> steps = new ArrayList<>();
  private boolean fresh = true;

  JudgedMachine(SimEnsemble ensemble, String member, Consumer<Applied> server) {
    this.ensemble = ensemble;
    this.member = member;
    this.machine = new ZooKeeperMachine(server.andThen(steps::add));
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    try {
      byte[] reply = machine.apply(index, timeMillis, command);
      ensemble.log.applied(member, index, timeMillis, command, steps);
      compareTrees();
      return reply;
    } catch (RuntimeException e) {
      throw found(e);
    }
  }

  @Override
  public void advanceTime(long timeMillis) {
    try {
      machine.advanceTime(timeMillis);
      ensemble.log.advanced(member, timeMillis, steps);
      compareTrees();
    } catch (RuntimeException e) {
      throw found(e);
    }
  }

  @Override
  public void tick(long timeMillis) {
    try {
      long zxid = machine.tree().zxid();
      machine.tick(timeMillis);
      ensemble.log.ticked(member, timeMillis, zxid, steps);
      compareTrees();
    } catch (RuntimeException e) {
      throw found(e);
    }
  }

  @Override
  public void newLeader(long timeMillis) {
    machine.newLeader(timeMillis);
    ensemble.sessions.newLeader(timeMillis);
  }

  /** Raft would only stop this member, which the others can hide. */
  private RuntimeException found(RuntimeException thrown) {
    ensemble.world.sim.found("a state machine throws nothing", member + ": " + thrown);
    return thrown;
  }

  private void compareTrees() {
    for (Applied step : steps) {
      ensemble.timeline.compare(member, step.tree());
      fresh = false;
    }
    steps.clear();
  }

  @Override
  public void restore(InputStream in) throws IOException {
    ensemble.world.count(fresh ? Reached.SNAPSHOTS_LOADED : Reached.SNAPSHOTS_INSTALLED);
    machine.restore(in);
    compareTrees();
  }

  @Override
  public Capture capture() {
    ensemble.world.count(Reached.SNAPSHOTS_TAKEN);
    return machine.capture();
  }

  @Override
  public byte[] query(byte[] query) {
    return machine.query(query);
  }

  @Override
  public long nextDeadline() {
    return machine.nextDeadline();
  }
}
