package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.LargeJob.Result;
import dev.troupe.mapreduce.LargeJob.Size;
import dev.troupe.mapreduce.task.Counters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What {@code ./troupe sim mapreduce --large} runs. */
@Isolated("it measures the heap of the whole JVM")
@Tag("slow")
class LargeJobTest {

  /** Map tasks of the killed tenth run again, and some of those that ran at the crash. */
  private static Result run(Size size, boolean measuresHeap) {
    Result result = LargeJob.run(size, System.out::println, measuresHeap);
    int tasks = size.maps() + size.reduces();
    assertThat(result.attempts()).isBetween(tasks + 1L, tasks * 12L / 10);
    assertThat(result.end().counters().get(Counters.LOCAL_MAPS))
        .isGreaterThan(size.maps() * 8L / 10);
    assertThat(result.messageBytes()).isLessThan(128 << 10);
    return result;
  }

  @Test
  void aJobBeyondTheLimitOfTheLastReleaseEndsThroughKillsAndACrash() {
    run(new Size(20_001, 50, 150), /* measuresHeap= */ false);
  }

  @Test
  @Tag("soak")
  void thePapersJobFitsIntoHalfOfTheSmallestDefaultHeap() {
    assertThat(run(Size.PAPER, /* measuresHeap= */ true).heapBytes())
        .isPositive()
        .isLessThan(256L << 20);
  }
}
