package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.volume.storage.HotLog;
import dev.troupe.aurora.volume.storage.PageStore.Checkpoint;
import org.junit.jupiter.api.Test;

class HotLogTest {
  @Test
  void aReplayRevivesNoRecordOfARangeThatTheCheckpointsEpochHasForgotten() {
    Epoch first = Epoch.NONE.recovering().cutAt(Point.ZERO, 0);
    Epoch annulling = first.recovering().cutAt(Point.ZERO, 0);
    Point later = new Point(annulling.firstLsn(), new long[] {0, annulling.firstLsn()});
    Epoch last = annulling.recovering().cutAt(later, annulling.firstLsn());
    HotLog log = new HotLog(new Checkpoint(0, 0, last, later, 4));

    log.add(new RedoRecord(1, 0, 0, true, Change.erase(0)));
    log.enter(annulling);

    assertThat(last.annulled()).noneMatch(range -> range.after() < 1);
    assertThat(log.has(1)).isFalse();
    assertThat(log.epoch()).isSameAs(last);
  }
}
