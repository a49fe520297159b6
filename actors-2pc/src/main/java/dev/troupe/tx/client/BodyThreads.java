package dev.troupe.tx.client;

import dev.troupe.tx.site.DatabaseThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** Gives each blocking body a thread. A simulation overrides it, so that the threads take turns. */
public class BodyThreads {
  private final Executor threads;

  public BodyThreads(Executor threads) {
    this.threads = threads;
  }

  /** A body may wait for another's locks, so none may have to wait for another's thread. */
  public static BodyThreads of(ActorSystem<?> system, int maxTransactions) {
    ExecutorService threads = virtualOrBounded(maxTransactions);
    system.classicSystem().registerOnTermination(threads::shutdown);
    return new BodyThreads(threads);
  }

  private static ExecutorService virtualOrBounded(int maxTransactions) {
    try {
      return (ExecutorService)
          Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
    } catch (ReflectiveOperationException beforeJava21) {
      return DatabaseThreads.create("tx-body", maxTransactions);
    }
  }

  public <T> CompletionStage<T> start(Supplier<T> body) {
    return CompletableFuture.supplyAsync(body, threads);
  }

  /** Makes a call for the body of the current thread, which then waits for the answer. */
  public <T> Future<T> call(Supplier<CompletionStage<T>> call) {
    return call.get().toCompletableFuture();
  }
}
