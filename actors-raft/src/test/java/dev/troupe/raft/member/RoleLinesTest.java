package dev.troupe.raft.member;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoleLinesTest {
  private final RoleLines lines = new RoleLines();

  private List<Integer> toldWithoutLeader(int fromSecond, int toSecond) {
    return IntStream.range(fromSecond, toSecond)
        .filter(second -> lines.tells(false, SECONDS.toNanos(second)))
        .boxed()
        .toList();
  }

  @Test
  void aLongElectionTakesFewLines() {
    assertThat(toldWithoutLeader(0, 1_700))
        .containsExactly(0, 1, 2, 17, 47, 107, 227, 467, 947, 1_547);
  }

  @Test
  void itsWinnerAndTheNextElectionAreTold() {
    toldWithoutLeader(0, 60);
    assertThat(lines.tells(true, SECONDS.toNanos(60))).isTrue();
    assertThat(toldWithoutLeader(61, 80)).containsExactly(61, 62, 63, 78);
  }
}
