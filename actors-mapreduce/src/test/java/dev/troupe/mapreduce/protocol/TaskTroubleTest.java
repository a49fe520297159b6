package dev.troupe.mapreduce.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.protocol.MapReduceEvent.AttemptFailed;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.TaskId;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TaskTroubleTest {

  private static final TaskId TASK = TaskId.map(3);

  private static TaskTrouble after(long... records) {
    return after(TaskTrouble.none(TASK), records);
  }

  private static TaskTrouble after(TaskTrouble before, long... records) {
    TaskTrouble trouble = before;
    for (int i = 0; i < records.length; i++) {
      Fault fault = new Fault(Fault.Kind.USER_CODE, "it throws", "", records[i], -1);
      trouble = trouble.and(new AttemptFailed(TASK, trouble.failed().size(), fault));
    }
    return trouble;
  }

  @Test
  void aRecordThatEndsTwoAttemptsInARowIsLeftOut_4_6() {
    assertThat(after(7).skip(true)).isEmpty();
    assertThat(after(7, 7).skip(true)).containsExactly(7L);
    assertThat(after(7, 7, 2, 2).skip(true)).containsExactly(2L, 7L);
    assertThat(after(7, 8, 7).skip(true)).isEmpty();
    assertThat(after(-1, -1).skip(true)).isEmpty();
  }

  @Test
  void itIsNotLeftOutUnlessTheJobAllowsIt() {
    assertThat(after(7, 7).skip(false)).isEmpty();
  }

  @Test
  void failuresThatAreMendedDoNotEndTheJob() {
    assertThat(after(7, 7, 2).count(true)).isEqualTo(1);
    assertThat(after(7, 7, 2).count(false)).isEqualTo(3);
  }

  @Test
  void codeThatFailsOnEveryRecordEndsTheJobBeforeAttemptsRunOutOfNumbers() {
    int mended = TaskTrouble.MAX_DEADLY - 10;
    TaskTrouble nearTheLimit =
        new TaskTrouble(
            TASK,
            IntStream.range(0, 2 * mended).boxed().toList(),
            -1,
            LongStream.range(0, mended).boxed().toList());
    long[] eachTwice =
        LongStream.range(2L * mended, 2L * TaskTrouble.MAX_DEADLY + 4).map(n -> n / 2).toArray();
    TaskTrouble trouble = after(nearTheLimit, eachTwice);
    assertThat(trouble.count(true)).isEqualTo(4);
    assertThat(trouble.failed()).hasSizeLessThan(AttemptId.NUMBERS_OF_AN_INCARNATION);
  }
}
