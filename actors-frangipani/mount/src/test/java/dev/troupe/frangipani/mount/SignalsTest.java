package dev.troupe.frangipani.mount;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SignalsTest {
  private static final long KILL = 1L << 8;
  private static final long ALARM = 1L << 13;
  private static final long TERM = 1L << 14;

  @Test
  void neitherATimerNorABlockedSignalEndsACall() {
    assertThat(ends(ALARM, 0, 0)).isFalse();
    assertThat(ends(ALARM, TERM, TERM)).isFalse();
    assertThat(ends(0, TERM, 0)).isTrue();
    assertThat(ends(KILL, 0, ~KILL)).isTrue();
  }

  private static boolean ends(long ofThread, long ofProcess, long blocked) {
    return Signals.isToldToEnd(
        List.of(
            "SigPnd:\t%016x".formatted(ofThread),
            "ShdPnd:\t%016x".formatted(ofProcess),
            "SigBlk:\t%016x".formatted(blocked)));
  }
}
