package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Log time passes as real time does, whatever is done to wall clocks. */
class LogTimeTest {

  static LongStream seeds() {
    return SimSeeds.upTo(3);
  }

  /** By how much the stamp of a new entry is ahead of the simulation's own time. */
  private static long offset(RaftWorld world) {
    world.sim.runFor(Duration.ofSeconds(3));
    String leader = world.properties.lastLeader();
    SimCall call = world.append(world.sim.node(leader), "k");
    world.sim.runUntil("a write", () -> call.reply != null, Duration.ofSeconds(5));
    return world.properties.states().get(leader).log().lastTime() - world.sim.now().toMillis();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void stepsOfADayMoveNoDeadlineThoughMembersRestartAndLeadersChange(long seed) {
    try (RaftWorld world = new RaftWorld(seed, 3)) {
      long before = offset(world);
      for (int round = 0; round < 4; round++) {
        for (SimNode node : world.sim.nodes()) {
          node.clock().jumpWall(Duration.ofDays(world.sim.random().nextInt(-1, 2)));
        }
        SimNode restarted = world.sim.anyNode();
        restarted.crash();
        world.sim.runFor(Duration.ofSeconds(4));
        restarted.restart(); // with a wrong clock, into a group that writes nothing
        world.sim.runFor(Duration.ofSeconds(1));
        RaftWorld.Told told = world.transfer(restarted.name());
        long after = offset(world);
        assertThat(told.isDone()).isTrue();
        assertThat(after).isCloseTo(before, within(300L));
        before = after;
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {-500, 500})
  void logTimeApproachesTheWallClockByOnePercent(int step) {
    try (RaftWorld world = new RaftWorld(1, 1)) {
      long before = offset(world);
      world.sim.node("n1").clock().jumpWall(Duration.ofMillis(step));
      world.sim.runFor(Duration.ofSeconds(22));
      assertThat(offset(world) - before).isCloseTo(step / 2, within(20L));
      world.sim.runFor(Duration.ofSeconds(60));
      assertThat(offset(world) - before).isCloseTo(step, within(20L));
    }
  }
}
