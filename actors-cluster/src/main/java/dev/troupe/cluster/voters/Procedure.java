package dev.troupe.cluster.voters;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Runs the steps of one call of {@link Voters}, and repeats each with a new survey until it is
 * done.
 */
final class Procedure {
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** Must bear being repeated. */
  interface Step {
    CompletionStage<Handover> take(Survey survey);

    static Step of(Function<Survey, Handover> check) {
      return survey -> CompletableFuture.completedFuture(check.apply(survey));
    }
  }

  private final ActorSystem<?> system;
  private final VoterWatch watch;
  private final CompletableFuture<Void> result = new CompletableFuture<>();
  private volatile String awaited = "the members have not answered";

  Procedure(ActorSystem<?> system, VoterWatch watch) {
    this.system = system;
    this.watch = watch;
  }

  /**
   * The limit does not use the ActorSystem's scheduler, whose end would leave the caller waiting.
   */
  CompletionStage<Void> run(List<Step> steps, Duration limit) {
    take(steps);
    return result
        .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    failure instanceof TimeoutException
                        ? new TimeoutException(
                            "not done after %s s: %s".formatted(limit.toSeconds(), awaited))
                        : failure));
  }

  private void take(List<Step> steps) {
    if (steps.isEmpty()) {
      result.complete(null);
      return;
    }
    watch
        .surveyAll()
        .thenAccept(
            survey -> {
              if (!result.isDone()) {
                steps
                    .get(0)
                    .take(survey)
                    .exceptionally(failure -> Handover.waiting(Handovers.reason(failure)))
                    .thenAccept(outcome -> onOutcome(steps, outcome));
              }
            });
  }

  private void onOutcome(List<Step> steps, Handover outcome) {
    switch (outcome.state()) {
      case DONE -> take(steps.subList(1, steps.size()));
      case REFUSED -> result.completeExceptionally(new IllegalStateException(outcome.words()));
      case MOVING, WAITING -> {
        awaited = outcome.words();
        system.scheduler().scheduleOnce(PAUSE, () -> take(steps), system.executionContext());
      }
    }
  }
}
