package dev.troupe.gfs.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each step of making a replica fails in turn, and the chunkserver keeps running. */
class LeftoversTest {
  enum Work {
    CREATION,
    ADOPTED_COPY,
    DROPPED_COPY
  }

  private InterruptedFiles files;
  private ChunkStore store;

  private boolean failsAt(int point, Work work) throws IOException {
    files = new InterruptedFiles(new SimulatedFolder(SimFiles.standalone(1), Long.MAX_VALUE));
    store = new ChunkStore(files, true, new JournalLimits(1 << 20, 100, Duration.ofSeconds(1)));
    store.open();
    files.pointsLeft = point;
    try {
      switch (work) {
        case CREATION -> store.create(7, 1);
        case ADOPTED_COPY -> store.adoptAsFirst(store.beginCopy(7), 1);
        case DROPPED_COPY -> store.delete(store.beginCopy(7));
      }
    } catch (IOException failed) {
      return true;
    }
    assertThat(point).isPositive();
    return false;
  }

  @ParameterizedTest
  @EnumSource
  void theFilesGoWhenTheDiskWorksAgain(Work work) throws IOException {
    for (int point = 0; failsAt(point, work); point++) {
      files.pointsLeft = 0;
      store.checkpoint(0);
      assertThat(store.needsCheckpoints()).isTrue();
      store.checkpoint(0);
      assertThat(files.list()).as("point %s", point).noneMatch(it -> it.contains(FileNames.of(7)));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aLaterAttemptKeepsItsFiles(Work work) throws IOException {
    for (int point = 0; failsAt(point, work); point++) {
      StoredReplica made = store.create(7, 2);
      StoredReplica copy = store.beginCopy(7);
      store.checkpoint(0);
      made.verifyLog();
      copy.verifyLog();
    }
    for (int point = 0; failsAt(point, work); point++) {
      StoredReplica adopted = store.adoptAsFirst(store.beginCopy(7), 2);
      store.checkpoint(0);
      adopted.verifyLog();
    }
  }
}
