package dev.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConnectionWarningsTest {
  @Test
  void eachFailureOfAConnectionIsWrittenOnceInFiveMinutes() {
    ConnectionWarnings filter = new ConnectionWarnings();
    String refused = "[outbound connection to [n2], message stream] Upstream failed: refused";
    assertThat(filter.isRepetition(refused, 0)).isFalse();
    assertThat(filter.isRepetition(refused, 299_000)).isTrue();
    assertThat(filter.isRepetition(refused.replace("refused", "reset"), 299_000)).isFalse();
    assertThat(filter.isRepetition(refused, 300_000)).isFalse();
    assertThat(filter.isRepetition("another stream has failed", 0)).isFalse();
    assertThat(filter.isRepetition("another stream has failed", 0)).isFalse();
  }
}
