package dev.troupe.mapreduce.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.protocol.MapReduceEvent.AttemptFailed;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.TaskId;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TaskTroubleTest {

  private static final TaskId TASK = TaskId.map(3);

  private static TaskTrouble after(long... records) {
    TaskTrouble trouble = TaskTrouble.none(TASK);
    for (int i = 0; i < records.length; i++) {
      Fault fault = new Fault(Fault.Kind.USER_CODE, "it throws", "", records[i], -1);
      trouble = trouble.and(new AttemptFailed(TASK, i, fault));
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
    long[] eachTwice =
        LongStream.range(0, 2L * TaskTrouble.MAX_DEADLY + 4).map(n -> n / 2).toArray();
    assertThat(after(eachTwice).count(true)).isEqualTo(4);
    assertThat(eachTwice).hasSizeLessThan(AttemptId.NUMBERS_OF_AN_INCARNATION);
  }
}
