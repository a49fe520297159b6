package dev.troupe.gfs.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AppendGatheringTest {

  private static final long TOOK = 1_000;

  private final AppendGathering gathering = new AppendGathering();

  @Test
  void writersThatComeBackAtOnceShareOneAppend() {
    for (int round = 0; round < 3; round++) {
      assertThat(gathering.begin(3, 5, TOOK, 0)).isTrue();
      assertThat(gathering.waitsOn(7, 100)).isTrue();
      assertThat(gathering.waitsOn(8, 200)).isFalse();
      assertThat(gathering.giveUp()).isFalse();
    }
  }

  @Test
  void aSingleWriterNeverWaits() {
    assertThat(gathering.begin(1, 0, TOOK, 0)).isFalse();
    assertThat(gathering.waitsOn(1, 0)).isFalse();
  }

  @Test
  void recordsThatComeAtTheirOwnPaceSeldomWait() {
    int waits = 0;
    for (int append = 0; append < 4 * AppendGathering.MAX_SKIPPED; append++) {
      if (gathering.begin(4, 4, TOOK, 0)) {
        waits++;
        assertThat(gathering.waitsOn(7, TOOK * 3 / 4)).isFalse();
      }
    }
    assertThat(waits).isBetween(10, 14);
  }
}
