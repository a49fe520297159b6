package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Limits how many files a port reads or writes at a time, and so its memory. Further ones wait in
 * order, because few clients repeat a refused transfer. The wait is limited, because a client that
 * holds one transfer may need a second to end it.
 */
final class Transfers {

  private final ActorSystem<?> system;
  private final WebHdfsSettings settings;

  // Guarded by this.
  private final Queue<CompletableFuture<Done>> waiting = new ArrayDeque<>();
  private int running;

  Transfers(ActorSystem<?> system, WebHdfsSettings settings) {
    this.system = system;
    this.settings = settings;
  }

  synchronized int running() {
    return running;
  }

  /** Runs work that is over when its stage completes. */
  <T> CompletionStage<T> run(Supplier<CompletionStage<T>> work) {
    return begin(
        () ->
            completedFuture(work)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> end()));
  }

  /** Starts work that calls {@link #end} itself. */
  <T> CompletionStage<T> begin(Supplier<CompletionStage<T>> work) {
    return admitted().thenComposeAsync(done -> work.get(), system.executionContext());
  }

  private synchronized CompletionStage<Done> admitted() {
    if (running < settings.maxTransfers()) {
      running++;
      return completedFuture(Done.done());
    } else if (waiting.size() >= settings.maxConnections()) {
      return failedFuture(refusal()); // some of those who wait have left
    }
    CompletableFuture<Done> next = new CompletableFuture<>();
    waiting.add(next);
    Cancellable timer =
        system
            .scheduler()
            .scheduleOnce(settings.transferWait(), () -> refuse(next), system.executionContext());
    return next.whenComplete((done, refused) -> timer.cancel());
  }

  private synchronized void refuse(CompletableFuture<Done> late) {
    if (late.completeExceptionally(refusal())) {
      waiting.removeIf(CompletableFuture::isDone);
    }
  }

  synchronized void end() {
    if (waiting.isEmpty()) {
      running--;
    } else {
      waiting.remove().complete(Done.done());
    }
  }

  private static RemoteException refusal() {
    return Kind.BUSY.because(
        "this node carries too many transfers ("
            + WebHdfsSettings.SECTION
            + ".max-transfers); try again");
  }
}
