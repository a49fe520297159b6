package dev.troupe.tx.sim;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

/** The test kit's {@code KilledMidwayTest} has the same case without a seed. */
class KilledClientTest {

  @Test
  void seed309199233_aClientThatLosesPowerInAPauseTellsTheJudgeNothing() {
    assertThatCode(() -> TxSimulationTest.SIMULATION.run(309_199_233L)).doesNotThrowAnyException();
  }
}
