package dev.troupe.gfs.transfer;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.PieceSize;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Shares a port's memory among the files that it reads and writes. Up to {@code max-transfers} move
 * whole pieces, and the others a block at a time. None waits for another client, who may be idle or
 * need a second file to finish its first.
 */
public final class Transfers {

  private record Range(long offset, int length) {}

  /** One read or write, which holds two of its pieces at a time. */
  public final class Transfer {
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

    /** Pieces end at multiples of their size, so that no block is checked twice. */
    public Source<ByteString, ?> read(Gfs gfs, FileStatus file, long begin, long end) {
      return Source.<Long, Range>unfold(
              begin,
              at -> {
                if (at == end) {
                  return Optional.empty();
                }
                int max = pieceBytes();
                int length = (int) (end - at <= max ? end - at : max - at % max);
                return Optional.of(Pair.create(at + length, new Range(at, length)));
              })
          .mapAsync(1, range -> gfs.readAt(file, range.offset(), range.length()));
    }

    public void end() {
      synchronized (Transfers.this) {
        ended = true;
        running--;
        atFullSize -= fullSize ? 1 : 0;
      }
    }
  }

  private final ActorSystem<?> system;
  private final TransferSettings settings;
  private final Function<String, RuntimeException> busy;

  // Guarded by this.
  private final Queue<CompletableFuture<Done>> waitingForReserve = new ArrayDeque<>();
  private boolean reserveTaken;
  private int running;
  private int atFullSize;

  /** Refuses with what {@code busy} makes of a message. */
  public Transfers(
      ActorSystem<?> system, TransferSettings settings, Function<String, RuntimeException> busy) {
    this.system = system;
    this.settings = settings;
    this.busy = busy;
  }

  public synchronized int running() {
    return running;
  }

  /** The caller must end it, once. */
  public synchronized Transfer begin() {
    // A connection has one at a time, but the work for a client that has left may go on.
    if (running >= 2 * settings.maxConnections()) {
      throw refusal("max-connections");
    }
    running++;
    return new Transfer();
  }

  /** Runs work that is over when its stage completes. */
  public <T> CompletionStage<T> run(Function<Transfer, CompletionStage<T>> work) {
    Transfer transfer = begin();
    return completedFuture(transfer)
        .thenCompose(work)
        .whenComplete((result, failure) -> transfer.end());
  }

  /** Runs bytes into one of GFS' sinks. */
  public <T> CompletionStage<T> write(
      Source<ByteString, ?> bytes, Sink<ByteString, CompletionStage<T>> file) {
    return run(
        transfer -> {
          Attributes pieces = Attributes.apply(new PieceSize(transfer::pieceBytes));
          return bytes.runWith(file.addAttributes(pieces), system);
        });
  }

  /**
   * Runs a copy within GFS, which needs whole pieces. Beyond {@code max-transfers}, copies take
   * turns with a reserve for one.
   */
  public <T> CompletionStage<T> copy(Supplier<CompletionStage<T>> work) {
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

  private RuntimeException refusal(String key) {
    return busy.apply(
        "this node carries too many transfers (%s.%s); try again"
            .formatted(settings.section(), key));
  }
}
