package dev.troupe.mapreduce.storage;

import dev.troupe.mapreduce.scratch.DeletionCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.commons.io.function.Uncheck;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.StreamConverters;
import org.apache.pekko.util.ByteString;

/** Lets what blocks on the disk run where blocking is allowed. */
public record LocalDisk(Executor io) {

  /** What is done there. */
  @FunctionalInterface
  public interface Work<T> {
    T run() throws IOException;
  }

  /** The same, without a result. */
  @FunctionalInterface
  public interface Act {
    void run() throws IOException;
  }

  /** The stage fails with an {@link UncheckedIOException}. */
  public <T> CompletionStage<T> get(Work<T> work) {
    return CompletableFuture.supplyAsync(() -> Uncheck.get(work::run), io);
  }

  public CompletionStage<Done> run(Act act) {
    return get(
        () -> {
          act.run();
          return Done.getInstance();
        });
  }

  /**
   * Not with {@code FileIO.toPath}, which drops the rest of a piece that a full disk cuts short.
   */
  public static CompletionStage<Done> write(
      Source<ByteString, NotUsed> bytes, Path to, ActorSystem<?> system) {
    return bytes
        .watchTermination(Keep.right())
        .toMat(
            StreamConverters.fromOutputStream(() -> DeletionCheck.newOutputStream(to)),
            (read, written) -> written.thenCompose(result -> read))
        .run(system);
  }
}
