package dev.troupe.gfs.chunkserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.disk.Piece;
import dev.troupe.gfs.protocol.DataId;
import org.junit.jupiter.api.Test;

class DataBufferTest {
  private final Budget budget = new Budget(100);
  private final DataBuffer buffer = new DataBuffer(budget, 10);

  private boolean put(long number, int bytes, long now) {
    return buffer.put(new DataId("c", number), Piece.of(new byte[bytes], new int[1]), now);
  }

  private boolean has(long number) {
    return buffer.get(new DataId("c", number)) != null;
  }

  @Test
  void whatIsOldMakesRoomAndWhatIsNewStays_3_2() {
    assertThat(put(1, 50, Long.MAX_VALUE)).isTrue();
    assertThat(put(2, 50, Long.MIN_VALUE + 5)).isTrue();
    assertThat(put(3, 50, Long.MIN_VALUE + 8)).isFalse();
    assertThat(put(3, 50, Long.MIN_VALUE + 9)).isTrue();
    assertThat(has(1)).isFalse();
    assertThat(has(2)).isTrue();
    assertThat(put(4, 101, Long.MIN_VALUE + 100)).isFalse();
  }

  @Test
  void dataThatComeTwiceCountOnce() {
    put(1, 60, 0);
    assertThat(put(1, 60, 5)).isTrue();
    assertThat(budget.used()).isEqualTo(60);
    buffer.expire(14);
    assertThat(has(1)).isTrue();
    buffer.expire(15);
    assertThat(has(1)).isFalse();
    assertThat(budget.used()).isZero();
  }

  @Test
  void whatIsTakenOutToBeWrittenCountsUntilItIs() {
    put(1, 60, 0);
    buffer.take(new DataId("c", 1), false);
    assertThat(budget.used()).isEqualTo(60);
    put(2, 40, 0);
    buffer.take(new DataId("c", 2), true);
    assertThat(budget.used()).isEqualTo(60);
  }
}
