package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Shares a port's memory among the files that it reads and writes. Up to {@code max-transfers} move
 * whole pieces, and the others a block at a time. None waits for another client, who may be idle or
 * need a second file to finish its first.
 */
final class Transfers {

  /** One read or write, which holds two of its pieces at a time. */
  final class Transfer {
    private boolean fullSize;
    private boolean ended;

    /** The size of the next piece, which grows as soon as there is memory for it. */
    int pieceBytes() {
      synchronized (Transfers.this) {
        if (!fullSize && !ended && atFullSize < settings.maxTransfers()) {
          fullSize = true;
          atFullSize++;
        }
        return fullSize ? GfsLimits.PIECE : GfsLimits.BLOCK;
      }
    }

    void end() {
      synchronized (Transfers.this) {
        ended = true;
        running--;
        atFullSize -= fullSize ? 1 : 0;
      }
    }
  }

  private final ActorSystem<?> system;
  private final WebHdfsSettings settings;

  // Guarded by this.
  private final Queue<CompletableFuture<Done>> waitingForReserve = new ArrayDeque<>();
  private boolean reserveTaken;
  private int running;
  private int atFullSize;

  Transfers(ActorSystem<?> system, WebHdfsSettings settings) {
    this.system = system;
    this.settings = settings;
  }

  synchronized int running() {
    return running;
  }

  /** The caller must end it, once. */
  synchronized Transfer begin() {
    // A connection has one at a time, but the work for a client that has left may go on.
    if (running >= 2 * settings.maxConnections()) {
      throw refusal("max-connections");
    }
    running++;
    return new Transfer();
  }

  /** Runs work that is over when its stage completes. */
  <T> CompletionStage<T> run(Function<Transfer, CompletionStage<T>> work) {
    Transfer transfer = begin();
    return completedFuture(transfer)
        .thenCompose(work)
        .whenComplete((result, failure) -> transfer.end());
  }

  /**
   * Runs a copy within GFS, which needs whole pieces. Beyond {@code max-transfers}, copies take
   * turns with a reserve for one.
   */
  <T> CompletionStage<T> copy(Supplier<CompletionStage<T>> work) {
    return run(transfer -> transfer.pieceBytes() == GfsLimits.PIECE ? work.get() : inReserve(work));
  }

  private <T> CompletionStage<T> inReserve(Supplier<CompletionStage<T>> work) {
    return takeReserve()
        .thenComposeAsync(
            taken ->
                completedFuture(work)
                    .thenCompose(Supplier::get)
                    .whenComplete((result, failure) -> passReserve()),
            system.executionContext());
  }

  private synchronized CompletionStage<Done> takeReserve() {
    if (!reserveTaken) {
      reserveTaken = true;
      return completedFuture(Done.done());
    }
    CompletableFuture<Done> next = new CompletableFuture<>();
    waitingForReserve.add(next);
    Cancellable timer =
        system
            .scheduler()
            .scheduleOnce(settings.transferWait(), () -> refuse(next), system.executionContext());
    return next.whenComplete((done, refused) -> timer.cancel());
  }

  private synchronized void refuse(CompletableFuture<Done> late) {
    if (late.completeExceptionally(refusal("max-transfers"))) {
      waitingForReserve.removeIf(CompletableFuture::isDone);
    }
  }

  private synchronized void passReserve() {
    reserveTaken = !waitingForReserve.isEmpty();
    if (reserveTaken) {
      waitingForReserve.remove().complete(Done.done());
    }
  }

  private static RemoteException refusal(String key) {
    return Kind.BUSY.because(
        "this node carries too many transfers (%s.%s); try again"
            .formatted(WebHdfsSettings.SECTION, key));
  }
}
