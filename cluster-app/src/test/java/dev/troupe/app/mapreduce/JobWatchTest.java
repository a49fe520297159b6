package dev.troupe.app.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The line that a terminal shows of a job. */
class JobWatchTest {

  private static String bars(TaskCount maps, TaskCount reduces, int workers) {
    return JobWatch.bars(
        new JobStatus(
            "job",
            "",
            "/out",
            JobPhase.MAPPING,
            maps,
            reduces,
            workers,
            0,
            new TreeMap<>(),
            "",
            1,
            0));
  }

  @Test
  void eachPhaseHasItsBar() {
    TaskCount maps = new TaskCount(24, 3, 18, 0.8);
    assertThat(bars(maps, new TaskCount(12, 1, 0, 0.1), 3))
        .isEqualTo("map [########..] 18/24  reduce [#.........] 0/12  workers 3");
    assertThat(bars(maps, new TaskCount(0, 0, 0, 1), 3)).doesNotContain("reduce");
  }

  @Test
  void thePapersJobFitsIntoOneLine() {
    TaskCount maps = new TaskCount(200_000, 0, 200_000, 1);
    assertThat("  " + bars(maps, new TaskCount(5_000, 0, 5_000, 1), 2_000)).hasSizeLessThan(80);
  }
}
