package dev.troupe.testkit.sim;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.invoke.MethodHandles;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class AsyncPoolTest {
  @Test
  void timersOfFuturesStillWorkOutsideASimulation() throws Exception {
    MethodHandles.lookup().ensureInitialized(AsyncPool.class);

    assertThatThrownBy(() -> new CompletableFuture<>().orTimeout(1, MILLISECONDS).get(1, MINUTES))
        .hasCauseInstanceOf(TimeoutException.class);
    Executor delayed = CompletableFuture.delayedExecutor(1, MILLISECONDS);
    assertThat(CompletableFuture.supplyAsync(() -> 7, delayed).get(1, MINUTES)).isEqualTo(7);
  }
}
