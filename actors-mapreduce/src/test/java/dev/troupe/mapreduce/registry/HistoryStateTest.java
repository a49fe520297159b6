package dev.troupe.mapreduce.registry;

import static dev.troupe.mapreduce.protocol.AttemptOutcome.DONE;
import static dev.troupe.mapreduce.protocol.AttemptOutcome.FAILED;
import static dev.troupe.mapreduce.protocol.AttemptOutcome.LOST;
import static dev.troupe.mapreduce.protocol.AttemptOutcome.OUTPUT_LOST;
import static dev.troupe.mapreduce.protocol.AttemptOutcome.RUNNING;
import static dev.troupe.mapreduce.protocol.AttemptOutcome.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.mapreduce.MapReduceKryo;
import dev.troupe.mapreduce.protocol.AttemptOutcome;
import dev.troupe.mapreduce.protocol.TimedAttempt;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.NetKryo;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the history makes of a coordinator's calls, and how much of it it keeps. */
class HistoryStateTest {

  private static final KryoCodec CODEC = KryoCodec.of(new MapReduceKryo(), new NetKryo());
  private static final int MAX_JOBS = 30;

  private HistoryState state = new HistoryState(MAX_JOBS);
  private String job = "job";
  private long now;

  private void tell(int map, int attempt, AttemptOutcome... outcomes) {
    for (AttemptOutcome outcome : outcomes) {
      AttemptId id = new AttemptId(job, TaskId.map(map), attempt);
      String why = outcome == FAILED ? "long ".repeat(1_000) : "";
      state = state.apply(AttemptChange.of(id, "n" + attempt, outcome, why, ++now));
    }
  }

  private List<TimedAttempt> shown() {
    return state.shown(job, 0).attempts();
  }

  @Test
  void aBackupRunsBesideAnAttemptAndARerunAfterIt() {
    tell(0, 0, RUNNING, FAILED);
    tell(0, 1, RUNNING);
    tell(0, 2, RUNNING, DONE);
    tell(0, 1, STOPPED);
    tell(1, 0, RUNNING);
    assertThat(shown())
        .extracting(TimedAttempt::rerun, TimedAttempt::backup, TimedAttempt::outcome)
        .containsExactly(
            tuple(false, false, FAILED),
            tuple(true, false, STOPPED),
            tuple(false, true, DONE),
            tuple(false, false, RUNNING));
    assertThat(shown().get(0).why()).hasSize(AttemptChange.MAX_WHY);
  }

  @Test
  void anAttemptAfterADeclinedOrderIsNothingUnusual() {
    tell(0, 0, RUNNING, STOPPED);
    tell(0, 1, RUNNING, DONE);
    assertThat(shown()).hasSize(2).noneMatch(TimedAttempt::isUnusual);
  }

  @Test
  void whatIsToldTwiceOrLateChangesNothing() {
    tell(0, 0, RUNNING, RUNNING, DONE, DONE, RUNNING, STOPPED, LOST, OUTPUT_LOST, DONE);
    assertThat(shown())
        .containsExactly(
            new TimedAttempt(TaskId.map(0), 0, "n0", false, false, OUTPUT_LOST, "", 1, 3));
  }

  @Test
  void afterATakeoverOnlyWhatWorkersReportGoesOn() {
    tell(0, 0, RUNNING);
    tell(1, 0, RUNNING);
    state = state.apply(AttemptChange.takeover(job, ++now));
    tell(1, 0, RUNNING);
    assertThat(shown())
        .extracting(TimedAttempt::outcome, TimedAttempt::beganMillis, TimedAttempt::endedMillis)
        .containsExactly(tuple(LOST, 1L, 3L), tuple(RUNNING, 2L, 0L));
    assertThat(state.shown(job, 0).takeovers()).containsExactly(3L);
  }

  @Test
  void theEndOfAJobStopsWhatRuns() {
    tell(0, 0, RUNNING);
    assertThat(state.shown(job, 9).attempts())
        .extracting(TimedAttempt::outcome, TimedAttempt::endedMillis)
        .containsExactly(tuple(STOPPED, 9L));
  }

  @Test
  @Tag("slow")
  void aLargeJobKeepsItsFaultsAndItsLatestAttemptsAlsoInASnapshot() {
    tell(0, 0, RUNNING, LOST);
    for (int map = 1; map <= 10_000; map++) {
      tell(map, 0, RUNNING, DONE);
    }
    Object stored = CODEC.fromBytes(CODEC.toBytes(state.toSnapshot()));
    state = HistoryState.of((HistoryState.Snapshot) stored, MAX_JOBS);
    tell(10_001, 0, RUNNING, DONE);

    assertThat(state.shown(job, 0).cut()).isTrue();
    assertThat(shown()).hasSize(1 + JobAttempts.MAX_USUAL);
    assertThat(shown().get(0).outcome()).isEqualTo(LOST);
    assertThat(shown().get(1).task()).isEqualTo(TaskId.map(10_002 - JobAttempts.MAX_USUAL));
  }

  @Test
  void anAnswerIsSmallHoweverManyAttemptsRunOrFail() {
    for (int map = 0; map < 10_000; map++) {
      tell(map, 0, RUNNING, FAILED);
      tell(map, 1, RUNNING);
    }
    assertThat(shown()).hasSize(JobAttempts.MAX_SHOWN);
    assertThat(CODEC.toBytes(state.shown(job, 0)).length).isLessThan(200_000);
  }

  @Test
  void theOldestJobsAreForgottenByCountAndBySize() {
    for (int attempts : List.of(1, JobAttempts.MAX_USUAL)) {
      for (int number = 0; number < MAX_JOBS + 5; number++) {
        job = attempts + "-" + number;
        for (int map = 0; map < attempts; map++) {
          tell(map, 0, RUNNING, DONE);
        }
      }
      assertThat(shown()).hasSize(attempts);
      assertThat(state.toSnapshot().jobs())
          .hasSize(Math.min(MAX_JOBS, 1 + HistoryState.MAX_ATTEMPTS / attempts));
    }
  }

  @Test
  void whatWasJournaledIsReadForEver() {
    tell(3, 1, RUNNING, DONE);
    AttemptChange takeover = AttemptChange.takeover(job, 7);
    state = state.apply(takeover);
    AttemptChange failure = new AttemptChange(job, TaskId.reduce(2), 1, "n1", FAILED, "why", 9);
    assertThat(read("ca030f6a6fe2050204026eb1037768f912")).isEqualTo(failure);
    assertThat(read("ca030f6a6fe200008104810e")).isEqualTo(takeover);
    assertThat(read("cb030302096a6fe20213050106026eb100000281020402010e00"))
        .isEqualTo(state.toSnapshot());
  }

  private static Object read(String hex) {
    return CODEC.fromBytes(HexFormat.of().parseHex(hex));
  }
}
