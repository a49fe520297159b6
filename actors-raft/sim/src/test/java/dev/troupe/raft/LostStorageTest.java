package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.log.StorageIds;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member that comes back with an empty disk counts only once the log has taken that in. */
class LostStorageTest {

  private static final Duration LONG = Duration.ofSeconds(10);
  private static final String TRUST = "troupe.raft.membership.trust-unknown-storage = on";

  static LongStream seeds() {
    return SimSeeds.upTo(2);
  }

  private static void awaitAllKnown(RaftWorld world) {
    world.sim.runUntil("all storages are known", new DiskLoss(world)::allAreKnown, LONG);
    world.sim.runFor(Duration.ofMillis(200));
  }

  private static boolean writes(RaftWorld world, String node) {
    SimCall call = world.append(world.sim.node(node), "k");
    world.sim.runUntil("the call ends", call::isDone, LONG);
    return call.reply != null;
  }

  private static void replaceDisk(RaftWorld world, String name) {
    SimNode node = world.sim.node(name);
    node.replaceDisk();
    node.restart();
    world.sim.runFor(Duration.ofMillis(100));
  }

  /** n1 misses a write, and then meets n3, which had it. */
  private static void loseTheDiskOfAWitness(RaftWorld world) {
    awaitAllKnown(world);
    world.sim.node("n1").crash();
    assertThat(writes(world, "n2")).isTrue();
    world.sim.node("n2").crash();
    replaceDisk(world, "n3");
    world.sim.node("n1").restart();
    world.sim.runFor(LONG);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anEmptyDiskElectsNobodyAndIsTakenInLater(long seed) {
    try (RaftWorld world = new RaftWorld(seed, 3)) {
      loseTheDiskOfAWitness(world);
      assertThat(writes(world, "n1")).isFalse();
      world.sim.node("n2").restart();
      awaitAllKnown(world);
      world.sim.node("n2").crash();
      assertThat(writes(world, "n3")).isTrue();
      assertThat(world.finish("k")).containsEntry("k", "k1;k3;");
    }
  }

  @Test
  void aGroupThatTrustsAnEmptyDiskLosesTheWrite() {
    try (RaftWorld world = new RaftWorld(1, 3, TRUST)) {
      assertThatThrownBy(() -> loseTheDiskOfAWitness(world))
          .hasMessageMatching("(?s).*(leader completeness|election safety).*");
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anEmptyDiskCommitsNothingAndConfirmsNoRead(long seed) {
    try (RaftWorld world = new RaftWorld(seed, 3)) {
      awaitAllKnown(world);
      String leader = world.properties.lastLeader();
      List<String> others =
          world.properties.states().keySet().stream().filter(it -> !it.equals(leader)).toList();
      world.sim.node(others.get(0)).crash();
      replaceDisk(world, others.get(1));
      SimCall read = world.read(world.sim.node(leader), "k");
      long committed = world.properties.committedIndex();
      assertThat(writes(world, leader)).isFalse();
      assertThat(read.reply).isNull();
      assertThat(world.properties.committedIndex()).isEqualTo(committed);
      world.finish("k");
    }
  }

  @Test
  void idsOutliveSnapshotsRestartsAndChangesOfMembers() {
    try (RaftWorld world = new RaftWorld(1, 3, 1, "")) {
      assertThat(writes(world, "n1")).isTrue();
      RaftWorld.Told added = world.change(RaftWorld.voters("n1", "n2", "n3", "n4"));
      world.sim.runUntil("n4 is added", added::isDone, LONG);
      world.load(Duration.ofMillis(20), "k");
      for (String name : List.of("n4", "n1", "n2", "n3", "n4")) {
        awaitAllKnown(world);
        replaceDisk(world, name);
      }
      world.sim.runFor(Duration.ofSeconds(6));
      world.sim.nodes().forEach(SimNode::crash);
      world.finish("k");
      assertThat(world.properties.states())
          .allSatisfy(
              (name, state) -> {
                assertThat(state.storage()).isPositive();
                assertThat(StorageIds.of(state.snapshot().configuration(), name))
                    .isEqualTo(state.storage());
                assertThat(state.configuration().voters()).containsEntry(name, name);
              });
    }
  }

  @Test
  void twoEmptyDisksFoundNoSecondGroupAndTheOperatorMayTrustThem() {
    Map<String, String> settings = new HashMap<>();
    try (RaftWorld world = new RaftWorld(1, 3, "", settings)) {
      assertThat(writes(world, "n1")).isTrue();
      awaitAllKnown(world);
      world.sim.nodes().forEach(SimNode::crash);
      replaceDisk(world, "n2");
      replaceDisk(world, "n3");
      world.sim.runFor(Duration.ofSeconds(1));
      world.sim.node("n1").restart();
      assertThat(writes(world, "n2")).isFalse();
      settings.put("n1", TRUST);
      world.sim.node("n1").crash();
      world.sim.node("n1").restart();
      awaitAllKnown(world);
      assertThat(world.finish("k")).containsEntry("k", "k1;");
    }
  }

  @Test
  void aMajorityFoundsAGroupUnlessItIsToWaitForAll() {
    for (String wait : List.of("3 s", "forever")) {
      try (RaftWorld world =
          new RaftWorld(1, 3, "troupe.raft.membership.founding-wait = " + wait)) {
        world.sim.runFor(Duration.ofMillis(100));
        world.sim.node("n1").crash();
        world.sim.runFor(LONG);
        assertThat(writes(world, "n2")).isEqualTo(wait.equals("3 s"));
        world.sim.node("n1").restart();
        awaitAllKnown(world);
      }
    }
  }
}
