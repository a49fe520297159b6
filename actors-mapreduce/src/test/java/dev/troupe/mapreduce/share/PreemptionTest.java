package dev.troupe.mapreduce.share;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.share.Preemption.Claim;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks who loses a slot, and when. */
class PreemptionTest {
  private static final String ANN = "ann__a-0123456789abcdef";
  private static final String BOB = "bob__a-0123456789abcdef";
  private static final String EVE = "eve__a-0123456789abcdef";
  private static final String ADMIN = "of-admin";

  private final List<Claim> claims = new ArrayList<>();
  private boolean slotIsFree;

  private AttemptId claim(String job, String node, boolean holds) {
    AttemptId id = new AttemptId(job, new TaskId(TaskId.Kind.REDUCE, claims.size()), 0);
    claims.add(new Claim(id, node, holds));
    return id;
  }

  private List<AttemptId> holds(String job, String node, int slots) {
    return IntStream.range(0, slots).mapToObj(slot -> claim(job, node, true)).toList();
  }

  private List<AttemptId> afterWaiting(int timeout, String needy) {
    Preemption preemption = new Preemption(Duration.ofNanos(timeout));
    assertThat(check(preemption, needy, 0)).isEmpty();
    assertThat(check(preemption, needy, 9)).isEmpty();
    List<AttemptId> losers = check(preemption, needy, 10);
    assertThat(check(preemption, needy, 19)).isEmpty();
    return losers;
  }

  private List<AttemptId> check(Preemption preemption, String needy, long now) {
    return preemption.check(claims, List.of(needy), job -> slotIsFree, now);
  }

  @Test
  void theUserWithMostLosesOneSlotAtATime() {
    List<AttemptId> anns = holds(ANN, "n1", 3);
    holds(EVE, "n2", 2);
    assertThat(afterWaiting(10, ADMIN)).isEqualTo(anns);
    holds(ADMIN, "n3", 9);
    assertThat(afterWaiting(10, BOB)).isEqualTo(anns);
  }

  @Test
  void nobodyLosesHerLastSlotAndAnAdministratorNone() {
    holds(ANN, "n1", 1);
    holds(EVE, "n1", 1);
    holds(ADMIN, "n2", 9);
    assertThat(afterWaiting(10, BOB)).isEmpty();
  }

  @Test
  void noWorkIsLostWithoutNeed() {
    holds(ANN, "n1", 9);
    holds(EVE, "n1", 1);
    assertThat(afterWaiting(10, EVE)).isEmpty();
    assertThat(afterWaiting(10, "ann__b-0123456789abcdef")).isEmpty();
    assertThat(afterWaiting(0, BOB)).isEmpty();
    slotIsFree = true;
    assertThat(afterWaiting(10, BOB)).isEmpty();
  }

  @Test
  void aReduceTaskGetsASlotOfItsOwnWorker() {
    holds(ANN, "n1", 3);
    List<AttemptId> beside = holds(EVE, "n2", 2);
    claim(EVE, "n2", false);
    claim(BOB, "n2", false);
    slotIsFree = true;
    assertThat(afterWaiting(10, BOB)).isEqualTo(beside);
  }

  @Test
  void aReduceTaskMovesIfOnlyAnotherWorkerCanServeIt() {
    holds(ANN, "n1", 1);
    AttemptId queued = claim(BOB, "n1", false);
    assertThat(afterWaiting(10, BOB)).isEmpty();
    slotIsFree = true;
    assertThat(afterWaiting(10, BOB)).containsExactly(queued);
    slotIsFree = false;
    holds(EVE, "n2", 2);
    assertThat(afterWaiting(10, BOB)).containsExactly(queued);
  }
}
