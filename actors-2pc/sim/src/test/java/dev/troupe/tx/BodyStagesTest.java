package dev.troupe.tx;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.tx.client.BodyStages;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Answers that come while the body's function still runs, which no simulation has. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BodyStagesTest {
  private <T> T play(BodyStages stages, Supplier<CompletionStage<T>> body) {
    return stages.play(body, new CompletableFuture<>()).toCompletableFuture().join();
  }

  private static CompletableFuture<Integer> quickCall(BodyStages stages) {
    return stages.of(completedFuture(1)).toCompletableFuture();
  }

  @Test
  void aQuickAnswerDoesNotHideADroppedStage() {
    BodyStages stages = new BodyStages(task -> {});
    assertThatThrownBy(
            () ->
                play(
                    stages,
                    () -> completedFuture(CompletableFuture.allOf(quickCall(stages)).isDone())))
        .hasMessageContaining("another future");
  }

  @Test
  void aBodyThatWaitsForItsOwnStageGetsItsAnswers() {
    BodyStages stages = new BodyStages(task -> {});
    int sum =
        play(stages, () -> quickCall(stages).thenApply(one -> one + quickCall(stages).join()));
    assertThat(sum).isEqualTo(2);
  }

  @Test
  void aBodyThatWaitsBehindAnotherFutureIsFreedWhenItsAttemptIsGivenUp() {
    BodyStages stages = new BodyStages(Runnable::run);
    CompletableFuture<Object> body =
        CompletableFuture.supplyAsync(
            () ->
                play(
                    stages,
                    () -> completedFuture(CompletableFuture.allOf(quickCall(stages)).join())));
    while (!stages.holdsAnswers()) {
      Thread.onSpinWait();
    }
    stages.abandon();
    assertThat(body.join()).isNull();
  }

  @Test
  void aLongChainNeedsNoDeepStack() {
    BodyStages stages = new BodyStages(task -> {});
    int calls =
        play(
            stages,
            () -> {
              CompletionStage<Integer> sum = completedFuture(0);
              for (int call = 0; call < 20_000; call++) {
                sum = sum.thenCompose(before -> quickCall(stages).thenApply(one -> before + one));
              }
              return sum;
            });
    assertThat(calls).isEqualTo(20_000);
  }

  @Test
  void anAnswerWaitsForAnAsynchronousFunction() {
    Queue<Runnable> pool = new ArrayDeque<>();
    BodyStages stages = new BodyStages(task -> {});
    var unused = quickCall(stages).thenRunAsync(() -> {}, pool::add);
    CompletableFuture<Integer> first = quickCall(stages);
    assertThat(first).isNotDone();
    pool.remove().run();
    assertThat(first).isDone();
  }
}
