package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PortBindingTest {

  @Test
  void aRefusalNamesThePortAndKeepsItsCause() {
    BindException taken = new BindException("Address already in use");
    assertThatThrownBy(() -> PortBinding.await(CompletableFuture.failedStage(taken), "port 1"))
        .isInstanceOf(BindException.class)
        .hasMessage("cannot listen at port 1")
        .hasCause(taken);
  }

  @Test
  void aBindingThatNeverEndsIsNotBlamedOnThePort() {
    assertThatThrownBy(() -> PortBinding.await(new CompletableFuture<>(), "port 1", Duration.ZERO))
        .isExactlyInstanceOf(IOException.class)
        .hasMessage("port 1 was not open after 0 s: the machine may be overloaded");
  }
}
