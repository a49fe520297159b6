package dev.troupe.mapreduce.storage;

import dev.troupe.mapreduce.task.output.OutputRing;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The worker's end of an {@link OutputRing}: takes the pieces as the task writes them. */
final class RingReader {

  /** The pause between looks doubles while no piece comes, but a full ring holds up its task. */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(10);

  private static final Duration LAST_PAUSE = Duration.ofMillis(40);

  private final OutputRing ring;
  private final CompletableFuture<?> task;
  private final LocalDisk disk;
  private final ActorSystem<?> system;
  private volatile CompletableFuture<Void> pausing = new CompletableFuture<>();

  /**
   * @param task completes when the last piece is in the ring, and fails if it never will be
   */
  RingReader(OutputRing ring, CompletionStage<?> task, LocalDisk disk, ActorSystem<?> system) {
    this.ring = ring;
    this.task = task.toCompletableFuture();
    this.disk = disk;
    this.system = system;
    var unused = this.task.whenComplete((result, failure) -> pausing.complete(null));
  }

  /**
   * All bytes, for one reader. The stage completes when there is a piece or the task has ended.
   * Both fail if the task does.
   */
  CompletionStage<Source<ByteString, NotUsed>> bytes() {
    return from(0)
        .thenApply(
            first ->
                Source.unfoldAsync((long) first.size(), this::step)
                    .prepend(Source.single(first))
                    .mapConcat(pieces -> pieces)
                    .map(ByteString::fromArrayUnsafe));
  }

  private CompletionStage<Optional<Pair<Long, List<byte[]>>>> step(long number) {
    return from(number)
        .thenApply(
            pieces ->
                pieces.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Pair.create(number + pieces.size(), pieces)));
  }

  /** The next pieces; none only behind the last one. */
  private CompletionStage<List<byte[]>> from(long number) {
    CompletableFuture<List<byte[]>> found = new CompletableFuture<>();
    check(number, found, FIRST_PAUSE);
    return found;
  }

  /** Completes a future, as a chain of stages would grow while the task writes nothing. */
  private void check(long number, CompletableFuture<List<byte[]>> found, Duration pause) {
    CompletableFuture<Void> paused = new CompletableFuture<>();
    pausing = paused;
    // Asked before the check: the task may write its last piece and end just after that.
    boolean ended = task.isDone();
    if (task.isCompletedExceptionally()) {
      found.completeExceptionally(new IOException("the task has failed"));
      return;
    }
    Duration next = pause.equals(LAST_PAUSE) ? pause : pause.multipliedBy(2);
    disk.get(() -> ring.take(number))
        .thenCompose(
            pieces -> {
              if (!pieces.isEmpty() || ended) {
                found.complete(pieces);
                return CompletableFuture.completedStage(null);
              }
              system
                  .scheduler()
                  .scheduleOnce(pause, () -> paused.complete(null), system.executionContext());
              return paused.thenRun(() -> check(number, found, next));
            })
        .whenComplete(
            (done, failure) ->
                Optional.ofNullable(failure).ifPresent(found::completeExceptionally));
  }
}
