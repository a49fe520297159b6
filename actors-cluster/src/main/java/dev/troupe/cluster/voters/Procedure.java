package dev.troupe.cluster.voters;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/**
 * Runs the steps of one change of members, and repeats each until it is done.
 *
 * @param <S> a look at the cluster, which is taken anew for each try
 */
@InternalApi
public final class Procedure<S> {
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** Must bear being repeated. */
  @InternalApi
  public interface Step<S> {
    CompletionStage<Handover> take(S survey);

    static <S> Step<S> of(Function<S, Handover> check) {
      return survey -> CompletableFuture.completedFuture(check.apply(survey));
    }
  }

  private final ActorSystem<?> system;
  private final Supplier<CompletionStage<S>> look;
  private final Duration limit;
  private final long began = System.nanoTime();
  private final CompletableFuture<Handover> result = new CompletableFuture<>();
  private volatile String awaited = "the members have not answered";

  public Procedure(ActorSystem<?> system, Supplier<CompletionStage<S>> look, Duration limit) {
    this.system = system;
    this.look = look;
    this.limit = limit;
  }

  /** Gives the outcome of the last try. The limit ends the repetitions, but no try. */
  public CompletionStage<Handover> attempt(List<Step<S>> steps) {
    take(steps);
    return result;
  }

  /**
   * The limit does not use the ActorSystem's scheduler, whose end would leave the caller waiting.
   */
  CompletionStage<Void> run(List<Step<S>> steps) {
    take(steps);
    return result
        .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(late -> Handover.waiting(awaited))
        .thenCompose(
            outcome ->
                switch (outcome.state()) {
                  case DONE -> CompletableFuture.completedFuture(null);
                  case REFUSED ->
                      CompletableFuture.failedFuture(new IllegalStateException(outcome.words()));
                  case MOVING, WAITING ->
                      CompletableFuture.failedFuture(
                          new TimeoutException(
                              "not done after %s s: %s"
                                  .formatted(limit.toSeconds(), outcome.words())));
                });
  }

  private void take(List<Step<S>> steps) {
    if (steps.isEmpty()) {
      result.complete(Handover.DONE);
      return;
    }
    look.get()
        .thenCompose(survey -> result.isDone() ? result : steps.get(0).take(survey))
        .exceptionally(failure -> Handover.waiting(Handovers.reason(failure)))
        .thenAccept(outcome -> onOutcome(steps, outcome));
  }

  private void onOutcome(List<Step<S>> steps, Handover outcome) {
    boolean isLate = Duration.ofNanos(System.nanoTime() - began).compareTo(limit) >= 0;
    if (outcome.state() == Handover.State.DONE) {
      take(steps.subList(1, steps.size()));
    } else if (outcome.state() == Handover.State.REFUSED || isLate) {
      result.complete(outcome);
    } else {
      awaited = outcome.words();
      system.scheduler().scheduleOnce(PAUSE, () -> take(steps), system.executionContext());
    }
  }
}
