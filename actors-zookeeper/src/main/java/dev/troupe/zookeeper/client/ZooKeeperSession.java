package dev.troupe.zookeeper.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One session of a {@link ZooKeeperClient}. Once it has expired, all its requests fail. So whoever
 * relies on an ephemeral cannot go on in the next session by mistake.
 */
public final class ZooKeeperSession extends Znodes {
  private static final long PAUSE_MILLIS = 100;
  private static final int MAX_DOUBLINGS = 4;

  private final Link link;

  ZooKeeperSession(Link link) {
    this.link = link;
  }

  @Override
  Link link() {
    return link;
  }

  /** The {@code ephemeralOwner} of its ephemerals; 0 until a server has granted it. */
  public long id() {
    return link.sessionId();
  }

  /**
   * Repeats a step until the service answers it or the session ends. The step must use this
   * session, and must do no harm if it runs twice.
   */
  public <T> CompletionStage<T> insist(Supplier<CompletionStage<T>> step) {
    return insist(step, step);
  }

  /** The same, with another step for the time after a lost answer. */
  public <T> CompletionStage<T> insist(
      Supplier<CompletionStage<T>> first, Supplier<CompletionStage<T>> again) {
    CompletableFuture<T> result = new CompletableFuture<>();
    attempt(first, again, 0, result);
    return result;
  }

  private static Executor afterPause(int doublings) {
    return CompletableFuture.delayedExecutor(
        PAUSE_MILLIS << Math.min(doublings, MAX_DOUBLINGS), TimeUnit.MILLISECONDS, Runnable::run);
  }

  private static <T> void attempt(
      Supplier<CompletionStage<T>> step,
      Supplier<CompletionStage<T>> again,
      int timesOverloaded,
      CompletableFuture<T> result) {
    CompletableFuture.completedStage(step)
        .thenCompose(Supplier::get)
        .whenComplete(
            (value, thrown) -> {
              Throwable cause = ZooKeeperFailure.unwrap(thrown);
              if (cause == null) {
                result.complete(value);
              } else if (cause instanceof ZooKeeperFailure.Unanswered) {
                afterPause(0).execute(() -> attempt(again, again, 0, result));
              } else if (cause instanceof ZooKeeperFailure.Overloaded) {
                afterPause(timesOverloaded)
                    .execute(() -> attempt(again, again, timesOverloaded + 1, result));
              } else {
                result.completeExceptionally(cause);
              }
            });
  }
}
