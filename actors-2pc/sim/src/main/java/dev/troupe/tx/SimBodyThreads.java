package dev.troupe.tx;

import dev.troupe.net.Daemons;
import dev.troupe.tx.client.BodyThreads;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Lets blocking bodies take turns with the simulation, so that the seed still decides the run. A
 * body runs only while the simulation's thread waits for it, and that thread makes its calls.
 */
final class SimBodyThreads extends BodyThreads {

  /** Each says whether its body goes on at once. */
  private final BlockingQueue<BooleanSupplier> steps = new LinkedBlockingQueue<>();

  private final Map<Thread, Future<?>> unanswered = new ConcurrentHashMap<>();

  SimBodyThreads() {
    super(body -> Daemons.start("tx-sim-body", body));
  }

  @Override
  public <T> CompletionStage<T> start(Supplier<T> body) {
    CompletableFuture<T> result = new CompletableFuture<>();
    var unused =
        super.start(
            () -> {
              CompletableFuture<T> ended = CompletableFuture.supplyAsync(body, Runnable::run);
              return steps.add(() -> !relay(ended, result));
            });
    serve();
    return result;
  }

  @Override
  public <T> Future<T> call(Supplier<CompletionStage<T>> call) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    unanswered.put(Thread.currentThread(), answer);
    steps.add(
        () -> {
          CompletableFuture<T> stage =
              CompletableFuture.completedFuture(call).thenCompose(Supplier::get);
          if (stage.isDone()) {
            return relay(stage, answer);
          }
          var unused =
              stage.whenComplete(
                  (value, failure) -> {
                    relay(stage, answer);
                    serve();
                  });
          return false;
        });
    answer.handle((value, failure) -> true).join();
    unanswered.keySet().remove(Thread.currentThread());
    return answer;
  }

  private static <T> boolean relay(CompletableFuture<T> done, CompletableFuture<T> to) {
    return done.handle(
            (value, failure) ->
                failure == null ? to.complete(value) : to.completeExceptionally(failure))
        .join();
  }

  private void serve() {
    try {
      boolean goesOn = true;
      while (goesOn) {
        goesOn = steps.take().getAsBoolean();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Ends the bodies of nodes that have crashed. */
  void close() {
    unanswered.values().forEach(answer -> answer.cancel(false));
  }
}
