package dev.troupe.mapreduce;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** A local file that is read while a task appends to it. */
final class GrowingFile {

  /** The pause between looks doubles while the file does not grow. */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(10);

  private static final Duration LAST_PAUSE = Duration.ofMillis(160);

  private final Path path;
  private final CompletableFuture<?> writer;
  private final LocalDisk disk;
  private final ActorSystem<?> system;
  private volatile CompletableFuture<Void> waiting = new CompletableFuture<>();

  /**
   * @param writer completes when the file is whole, and fails if it never will be
   */
  GrowingFile(Path path, CompletionStage<?> writer, LocalDisk disk, ActorSystem<?> system) {
    this.path = path;
    this.writer = writer.toCompletableFuture();
    this.disk = disk;
    this.system = system;
    var unused = this.writer.whenComplete((result, failure) -> waiting.complete(null));
  }

  /** Completes when there is a piece to read, or the writer has ended. */
  CompletionStage<Void> whenBegun() {
    return awaitPiece(0);
  }

  /** All bytes, for one reader; fails if the writer does. */
  Source<ByteString, NotUsed> bytes() {
    return Source.unfoldAsync(
        0L, at -> awaitPiece(at).thenCompose(now -> disk.get(() -> read(at))));
  }

  private CompletionStage<Void> awaitPiece(long at) {
    CompletableFuture<Void> piece = new CompletableFuture<>();
    waiting = piece;
    look(at + GfsLimits.PIECE, piece, FIRST_PAUSE);
    return piece;
  }

  private void look(long end, CompletableFuture<Void> piece, Duration pause) {
    disk.run(
        () -> {
          if (writer.isDone() || path.toFile().length() >= end) {
            piece.complete(null);
          } else {
            Duration next = pause.equals(LAST_PAUSE) ? pause : pause.multipliedBy(2);
            system
                .scheduler()
                .scheduleOnce(pause, () -> look(end, piece, next), system.executionContext());
          }
        });
  }

  private Optional<Pair<Long, ByteString>> read(long at) throws IOException {
    if (writer.isCompletedExceptionally()) {
      throw new IOException("the task that writes " + path + " has failed");
    }
    try (FileChannel file = FileChannel.open(path)) {
      ByteBuffer piece = ByteBuffer.allocate((int) Math.min(GfsLimits.PIECE, file.size() - at));
      int count = file.read(piece, at);
      return piece.capacity() == 0
          ? Optional.empty()
          : Optional.of(
              Pair.create(at + count, ByteString.fromArrayUnsafe(piece.array(), 0, count)));
    }
  }
}
