package dev.troupe.raft;

import dev.troupe.raft.log.RaftState;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The fault by which a group without {@code StorageIds} loses what it has acknowledged: a minority
 * is down while the others commit; then these stop, and one of them comes back with an empty disk,
 * to make a majority with the members that have missed it all.
 */
final class DiskLoss {

  private static final Duration STAGE = Duration.ofMillis(700);

  private final RaftWorld world;
  private boolean underWay;

  DiskLoss(RaftWorld world) {
    this.world = world;
  }

  /**
   * Plays it now and then, unless the group has not got over the last one: no group outlives any
   * number.
   */
  void mayBegin() {
    List<SimNode> others = new ArrayList<>(world.sim.nodes());
    if (world.sim.random().nextBoolean()
        || !world.losesDisks
        || underWay
        || others.size() < 3
        || !allAreKnown()) {
      world.sim.trace("the disks stay");
      return;
    }
    underWay = true;
    List<SimNode> first = new ArrayList<>();
    for (int minority = (others.size() - 1) / 2; minority > 0; minority--) {
      first.add(draw(others));
    }
    first.forEach(SimNode::crash);
    SimNode victim = draw(others);
    world.sim.schedule(
        STAGE,
        () -> {
          others.forEach(SimNode::crash);
          victim.replaceDisk();
          victim.restart();
          first.forEach(SimNode::restart);
        });
    world.sim.schedule(
        STAGE.multipliedBy(2),
        () -> {
          others.forEach(SimNode::restart);
          underWay = false;
        });
  }

  private SimNode draw(List<SimNode> nodes) {
    return nodes.remove(world.sim.random().nextInt(nodes.size()));
  }

  /** Each member's storage stands for it, by a committed configuration that all of them have. */
  boolean allAreKnown() {
    var states = world.properties.states();
    for (RaftState state : states.values()) {
      long index = state.configurationIndex();
      if (index == 0
          || index > world.properties.committedIndex()
          || !states.keySet().stream().allMatch(it -> state.knows(it, states.get(it).storage()))) {
        return false;
      }
    }
    return states.size() == world.sim.nodes().size();
  }
}
