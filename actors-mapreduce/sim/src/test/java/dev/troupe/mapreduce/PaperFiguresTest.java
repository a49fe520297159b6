package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.PaperFigures.Case;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code ./troupe sim mapreduce --figures} measures, on fewer workers. */
@Tag("slow")
class PaperFiguresTest {

  private static long millis(Case which) throws IOException {
    return PaperFigures.run(which, 10).time().toMillis();
  }

  @Test
  void backupTasksMakeUpForASlowWorker_5_4() throws IOException {
    assertThat(millis(Case.SLOW_WORKER)).isLessThan(millis(Case.SLOW_WORKER_WITHOUT_BACKUPS) / 2);
  }

  @Test
  void killedWorkersCostLittleTime_5_5() throws IOException {
    long normal = millis(Case.NORMAL);
    assertThat(millis(Case.TENTH_KILLED)).isBetween(normal, normal * 3 / 2);
  }
}
