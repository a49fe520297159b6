package dev.troupe.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class AwaitTest {
  private static final Duration BRIEF = Duration.ofMillis(100);

  private final AtomicInteger checks = new AtomicInteger();

  @Test
  void theFirstWantedValueIsReturned() {
    assertThat(Await.value("three", Await.LIMIT, checks::incrementAndGet, n -> n >= 3))
        .isEqualTo(3);
  }

  @Test
  void aFailureShowsTheLastValueAndTheLogs(@TempDir Path folder) throws IOException {
    List<Path> logs =
        List.of(
            Files.writeString(folder.resolve("n1.log"), "first\n" + "old\n".repeat(9_000) + "full"),
            folder.resolve("absent.log"));
    Callable<String> role =
        () -> {
          LoggerFactory.getLogger(AwaitTest.class).warn("no {}", "quorum");
          return "follower";
        };
    NodeLogs.watch(logs);

    assertThatThrownBy(() -> Await.value("it leads", BRIEF, role, "leader"::equals))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("it leads", "last value: follower", "no quorum", "n1.log", "full")
        .hasMessageNotContainingAny("first", "absent.log");
    NodeLogs.forget(logs);
    assertThat(NodeLogs.recent()).doesNotContain("n1.log");
  }

  @Test
  void onlyEventuallyGoesOnAfterAnException() {
    Callable<Boolean> refused =
        () -> {
          checks.incrementAndGet();
          throw new IOException("refused");
        };

    assertThatThrownBy(() -> Await.until(refused)).isInstanceOf(IOException.class);
    assertThat(checks).hasValue(1);
    assertThatThrownBy(() -> Await.eventually("it answers", BRIEF, refused))
        .hasMessageContaining("not within")
        .hasCauseInstanceOf(IOException.class);
  }

  @Test
  void onlyAssertedGoesOnAfterAFailedAssertion() {
    Callable<Boolean> third = () -> assertThat(checks.incrementAndGet()).isEqualTo(3) != null;

    assertThatThrownBy(() -> Await.eventually("third", Await.LIMIT, third))
        .isInstanceOf(AssertionError.class);
    Await.asserted(Await.LIMIT, third::call);
    assertThat(checks).hasValue(3);
    assertThatThrownBy(() -> Await.asserted(BRIEF, third::call))
        .hasMessageContaining("expected: 3");
  }

  @Test
  void theInterruptOfATestThatIsOutOfTimeEndsTheWait() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> Await.eventually("never", Await.LIMIT, () -> false))
        .hasMessageContaining("interrupted before: never");
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void aStageGivesItsResultOrItsFailure() {
    assertThat(Await.await(CompletableFuture.supplyAsync(() -> 7))).isEqualTo(7);
    assertThatThrownBy(() -> Await.await(CompletableFuture.failedFuture(new IOException())))
        .isInstanceOf(CompletionException.class)
        .hasCauseInstanceOf(IOException.class);
  }

  @Test
  void aTimeFactorIsANumberFromOneOn() {
    assertThat(TimeFactor.parse(null)).isEqualTo(1);
    assertThat(TimeFactor.parse("2.5")).isEqualTo(2.5);
    for (String wrong : List.of("", "0.5", "2,5", "slow")) {
      assertThatIllegalArgumentException().isThrownBy(() -> TimeFactor.parse(wrong));
    }
  }
}
