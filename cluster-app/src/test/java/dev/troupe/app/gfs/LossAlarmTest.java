package dev.troupe.app.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.MasterStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LossAlarmTest {
  private static final MasterStatus WELL =
      new MasterStatus(
          true, 1, 0, 2, 0, 0, 0, List.of(), 0, 0, List.of(), false, List.of(), false, 0);
  private static final MasterStatus LOST =
      new MasterStatus(
          true, 1, 0, 2, 2, 0, 0, List.of(), 0, 2, List.of("/a"), false, List.of(), false, 0);

  private long nanos;
  private final LossAlarm alarm = new LossAlarm(() -> nanos);

  private void tellFor(int seconds, MasterStatus master) {
    for (int i = 0; i < seconds; i++) {
      nanos += Duration.ofSeconds(1).toNanos();
      alarm.toTell(master).ifPresent(alarm::hear);
    }
  }

  @Test
  void nothingIsSentWhileNothingIsLost() {
    assertThat(alarm.toTell(MasterStatus.RECOVERING)).isEmpty();
    assertThat(alarm.toTell(WELL)).isEmpty();
  }

  @Test
  void anAlarmLastsUntilTheNextMasterHasCounted() {
    tellFor(1, LOST);
    tellFor(60, MasterStatus.RECOVERING);
    assertThat(alarm.words()).contains("2 chunks are lost (/a)");

    tellFor(1, WELL);
    assertThat(alarm.words()).isEmpty();
    tellFor(60, WELL);
    assertThat(alarm.toTell(WELL)).isEmpty();
  }

  @Test
  void anAlarmThatNobodyRepeatsEnds() {
    tellFor(1, LOST);
    nanos += Duration.ofMinutes(1).toNanos();

    assertThat(alarm.words()).isEmpty();
  }
}
