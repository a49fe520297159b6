package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.log.RaftLog;
import dev.troupe.raft.log.StorageIds;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Any number of disks are emptied at any time, under the other faults and a {@link FoundingJudge}.
 */
class EmptiedDisksTest {

  static LongStream seeds() {
    return SimSeeds.upTo(12);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void emptyFoldersNeverPassForTheOldData(long seed) {
    try (FolderWorld world = new FolderWorld(seed)) {
      switch ((int) (seed % 4)) {
        case 0 -> someDisksAreLost(world, 1_000);
        case 1 -> someDisksAreLost(world, 4_000);
        case 2 -> aMajorityStartsInTheWrongFolder(world);
        default -> oldFoldersMeetASecondFounding(world);
      }
      assertThat(world.judge.stopped).isEmpty();
    }
  }

  /** At the founding or later. The operator trusts the best survivor if they are no majority. */
  private static void someDisksAreLost(FolderWorld world, int withinMillis) {
    List<String> acknowledged = world.writeUnderFaults(withinMillis);
    int size = world.names.size();
    List<String> lost = world.names.subList(0, 1 + world.sim.random().nextInt(size - 1));
    List<String> survivors = world.names.subList(lost.size(), size);
    world.switchOff(survivors);
    world.startOn("empty", lost);
    assertThat(world.writeUnderFaults(5_000)).isEmpty();
    world.startOn("first", survivors);
    world.sim.runFor(Duration.ofSeconds(5));
    boolean keepsMajority =
        survivors.stream()
                .filter(it -> world.judge.states.get(it).storage() == StorageIds.ORIGINAL)
                .count()
            > size / 2;
    if (!keepsMajority) {
      Comparator<RaftLog> recent =
          Comparator.comparing(RaftLog::lastTerm).thenComparing(RaftLog::lastIndex);
      String best =
          Collections.max(
              survivors, Comparator.comparing(it -> world.judge.states.get(it).log(), recent));
      world.trusting.add(best);
      world.startOn("first", List.of(best));
    }
    world.awaitOneGroup();
    if (keepsMajority) {
      assertKept(world, lost.get(0), acknowledged);
    }
  }

  private static void aMajorityStartsInTheWrongFolder(FolderWorld world) {
    List<String> acknowledged = found(world);
    int size = world.names.size();
    world.switchOff(world.names.subList(size / 2 + 1, size));
    world.startOn("wrong", world.names.subList(0, size / 2 + 1));
    assertThat(world.writeUnderFaults(8_000)).isEmpty();
    world.startOn("first", world.names.subList(size / 2 + 1, size));
    assertThat(world.writeUnderFaults(2_000)).isEmpty();
    world.startOn("first", world.names);
    world.hasGroupIds = true;
    world.awaitOneGroup();
    assertKept(world, world.names.get(0), acknowledged);
  }

  private static void oldFoldersMeetASecondFounding(FolderWorld world) {
    List<String> ofFirst = found(world);
    world.startOn("second", world.names);
    world.hasGroupIds = true;
    world.awaitOneGroup();
    List<String> ofSecond = new ArrayList<>(world.writeUnderFaults(2_000));
    List<String> old = world.names.subList(0, world.names.size() / 2);
    world.startOn("first", old);
    ofSecond.addAll(world.writeUnderFaults(2_000));
    world.sim.runUntil(
        "the old folders are refused",
        () -> world.judge.stopped.keySet().containsAll(old),
        FolderWorld.LONG);
    assertThat(world.judge.stopped).containsOnlyKeys(old);
    assertThat(world.judge.stopped.values()).allMatch(it -> it.contains("different foundings"));
    assertKept(world, world.names.get(old.size()), ofSecond);

    boolean goesBack = world.sim.random().nextBoolean();
    world.startOn(goesBack ? "first" : "empty", goesBack ? world.names : old);
    world.awaitOneGroup();
    assertKept(world, old.get(0), goesBack ? ofFirst : ofSecond);
  }

  /** The group has its id from its founding, gets it later under faults, or has none. */
  private static List<String> found(FolderWorld world) {
    int kind = world.sim.random().nextInt(3);
    world.hasGroupIds = kind == 0;
    List<String> acknowledged = new ArrayList<>(world.writeUnderFaults(2_000));
    world.hasGroupIds = kind < 2;
    acknowledged.addAll(world.writeUnderFaults(2_000));
    world.awaitOneGroup();
    return acknowledged;
  }

  private static void assertKept(FolderWorld world, String node, List<String> acknowledged) {
    String all = world.read(node);
    assertThat(acknowledged).allMatch(all::contains);
  }
}
