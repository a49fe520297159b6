package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each record has the whole time limit and no more, whatever waits before it. */
class AppendTimeLimitTest {
  private static final ByteString RECORD = ByteString.fromString("a record");

  private final GfsWorld world = new GfsWorld(1, 3, List.of("user"), "");
  private Duration limit;

  @AfterEach
  void end() {
    world.close();
  }

  private List<CompletableFuture<?>> appendSome() {
    List<CompletableFuture<?>> calls = new ArrayList<>();
    GfsWorld.on(
        world.sim.node("user"),
        user -> {
          limit = user.system().settings().config().getDuration("troupe.gfs.client.time-limit");
          for (int i = 0; i < 5; i++) {
            calls.add(user.gfs().append("/log", RECORD).toCompletableFuture());
          }
        });
    world.sim.runFor(Duration.ofMillis(10));
    return calls;
  }

  private void runTenths(int ofLimit) {
    world.sim.runFor(limit.multipliedBy(ofLimit).dividedBy(10));
  }

  @ParameterizedTest
  @ValueSource(strings = {"CreateRecords", "AskLease", "Write"})
  void theTimeCountsFromEachCall(String lost) {
    world.sim.runFor(Duration.ofSeconds(5));
    world.lose((to, message) -> message.getClass().getSimpleName().equals(lost));
    List<CompletableFuture<?>> first = appendSome();
    runTenths(4);
    List<CompletableFuture<?>> second = appendSome();
    runTenths(5);
    List<CompletableFuture<?>> third = appendSome();

    runTenths(4);
    assertThat(first).hasSize(5).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(second).noneMatch(CompletableFuture::isDone);
    runTenths(4);
    assertThat(second).allMatch(CompletableFuture::isCompletedExceptionally);

    world.lose((to, message) -> false);
    runTenths(4);
    assertThat(third).allSatisfy(call -> assertThat(call).isCompleted());
  }
}
