package dev.troupe.mapreduce.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.mapreduce.MapReduceSettings.Patience;
import dev.troupe.mapreduce.coordinator.Rules.Free;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RulesTest {

  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final Patience TIMEOUT =
      new Patience(Duration.ofSeconds(10), 10, 3, Duration.ofSeconds(3));
  private static final Map<String, String> RACKS = Map.of("a", "left", "b", "left", "c", "right");

  /** Tasks that all wait, each with the nodes that hold its input. */
  private static WaitingTasks waiting(String... nodes) {
    WaitingTasks waiting =
        new WaitingTasks(
            new Locality(
                Stream.of(nodes)
                    .map(node -> node.isEmpty() ? List.<String>of() : List.of(node.split(" ")))
                    .toList()));
    IntStream.range(0, nodes.length).forEach(waiting::add);
    return waiting;
  }

  private static Free free(String node, int slots) {
    return new Free(new Address(node, "", 0, "worker"), RACKS.get(node), slots);
  }

  private static List<String> assign(WaitingTasks waiting, Free... workers) {
    return assign(waiting, Set.of(), workers);
  }

  private static List<String> assign(WaitingTasks waiting, Set<String> avoid, Free... workers) {
    return Rules.assign(waiting, List.of(workers), RACKS::get, task -> avoid).stream()
        .map(assignment -> assignment.task() + "@" + assignment.worker().node())
        .toList();
  }

  @Test
  void aTaskGoesToANodeThatHoldsItsInput_3_4() {
    assertThat(assign(waiting("c", "a"), free("a", 1), free("c", 1))).containsExactly("1@a", "0@c");
  }

  @Test
  void aNodeBeginsWithTheInputThatItHasCached() {
    WaitingTasks waiting = waiting("c", "b a", "b a", "a b", "a b");
    assertThat(assign(waiting, free("a", 1), free("b", 1))).containsExactly("3@a", "1@b");
    waiting.add(3);
    assertThat(assign(waiting, free("a", 5))).containsExactly("3@a", "4@a", "2@a", "0@a");
  }

  @Test
  void elseToTheSameRack_3_4() {
    assertThat(assign(waiting("a"), free("c", 1), free("b", 1))).containsExactly("0@b");
  }

  @Test
  void elseAnywhere_3_4() {
    assertThat(assign(waiting("a"), free("c", 1))).containsExactly("0@c");
    assertThat(assign(waiting(""), free("c", 1))).containsExactly("0@c");
  }

  @Test
  void aTaskThatWaitsAgainIsStillFoundBesideItsInput() {
    WaitingTasks waiting = waiting("c", "a", "a");
    assertThat(assign(waiting, free("a", 3))).containsExactly("1@a", "2@a", "0@a");
    waiting.add(0);
    waiting.add(1);
    assertThat(assign(waiting, free("a", 1))).containsExactly("1@a");
  }

  @Test
  void workersTakeTurnsAndGetNoMoreThanTheyHaveSlots() {
    assertThat(assign(waiting("", "", "", ""), free("a", 2), free("b", 1)))
        .containsExactly("0@a", "1@b", "2@a");
  }

  @Test
  void aTaskAvoidsNodesEvenIfTheyHoldItsInput() {
    assertThat(assign(waiting("a"), Set.of("a"), free("a", 1))).isEmpty();
    assertThat(assign(waiting("a"), Set.of("a"), free("a", 1), free("c", 1)))
        .containsExactly("0@c");
  }

  @Test
  void aSplitIsNearTheNodesThatHaveMostOfIt() {
    List<FileChunk> chunks =
        List.of(new FileChunk(0, 0, 100, List.of("a")), new FileChunk(1, 100, 100, List.of("b")));
    assertThat(Rules.near(new Split("/f", 20, 150, 200), chunks)).containsExactly("a");
    assertThat(Rules.near(new Split("/f", 60, 200, 200), chunks)).containsExactly("b");
    assertThat(Rules.near(new Split("/f", 60, 200, 200), List.of())).isEmpty();
  }

  private static boolean again(long runs, long still, long median, boolean nearEnd) {
    return Rules.wantsAnother(TIMEOUT, runs * SECOND, still * SECOND, median * SECOND, nearEnd);
  }

  @Test
  void aTaskThatHangsRunsElsewhere() {
    assertThat(again(11, 9, 0, false)).isFalse();
    assertThat(again(11, 10, 0, false)).isTrue();
  }

  @Test
  void aTaskThatTakesTenTimesAsLongAsItsLikeRunsElsewhere() {
    assertThat(again(19, 0, 2, false)).isFalse();
    assertThat(again(20, 0, 2, false)).isTrue();
  }

  @Test
  void nearTheEndBackupTasksBeginSooner_3_6() {
    assertThat(again(5, 0, 2, true)).isFalse();
    assertThat(again(6, 0, 2, true)).isTrue();
    assertThat(again(2, 0, 0, true)).isFalse();
  }

  @Test
  void aCoordinatorAsksAgainForPlacesThatMayBeIncomplete() {
    assertThat(Rules.locateAgain(1, true, false)).isEmpty();
    assertThat(Rules.locateAgain(1, false, false)).contains(Duration.ofSeconds(1));
    assertThat(Rules.locateAgain(9, false, false)).contains(Duration.ofSeconds(256));
    assertThat(Rules.locateAgain(10, false, false)).isEmpty();
    // After a takeover each chunk may have a node, but not yet all of its nodes.
    assertThat(Rules.locateAgain(2, true, true)).contains(Duration.ofSeconds(2));
    assertThat(Rules.locateAgain(3, true, true)).isEmpty();
  }

  @Test
  void aQuotaEndsAJobOnlyIfNoTaskRunsTwice() {
    for (String quota : List.of(RefusalTexts.BYTE_QUOTA, RefusalTexts.FILE_QUOTA)) {
      Fault refused = Fault.of(Fault.Kind.BAD_JOB, "no room for the job's output: " + quota + "/a");
      assertThat(Rules.endsJob(refused, () -> false)).isTrue();
      assertThat(Rules.endsJob(refused, () -> true)).isFalse();
    }
    assertThat(Rules.endsJob(Fault.of(Fault.Kind.BAD_JOB, "no such class"), () -> true)).isTrue();
    assertThat(Rules.endsJob(Fault.of(Fault.Kind.EXIT, "status 1"), () -> false)).isFalse();
  }
}
