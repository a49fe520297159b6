package dev.troupe.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ResendBackoffTest {
  private final ResendBackoff backoff = new ResendBackoff();

  private List<Integer> resends(int ticks, String receiver) {
    return IntStream.rangeClosed(1, ticks).filter(tick -> backoff.tick(receiver)).boxed().toList();
  }

  @Test
  void pausesDoubleUpToEightTicks() {
    assertThat(resends(80, "n1"))
        .containsExactly(
            1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 14, 16, 20, 24, 28, 32, 40, 48, 56, 64, 72, 80);
  }

  @Test
  void aNewReceiverIsAskedAtTheNextTick() {
    resends(80, "n1");
    assertThat(resends(3, "n2")).containsExactly(1, 2, 3);
  }
}
