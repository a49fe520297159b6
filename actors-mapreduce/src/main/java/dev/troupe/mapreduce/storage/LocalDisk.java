package dev.troupe.mapreduce.storage;

import dev.troupe.mapreduce.scratch.DeletionCheck;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.commons.io.function.IORunnable;
import org.apache.commons.io.function.IOSupplier;
import org.apache.commons.io.function.Uncheck;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.StreamConverters;
import org.apache.pekko.util.ByteString;

/** Lets what blocks on the disk run where blocking is allowed. */
public final class LocalDisk {

  private final Executor io;

  public LocalDisk(Executor io) {
    this.io = io;
  }

  /** The stage fails with an {@link UncheckedIOException}. */
  public <T> CompletionStage<T> get(IOSupplier<T> work) {
    return CompletableFuture.supplyAsync(() -> Uncheck.get(work), io);
  }

  public CompletionStage<Done> run(IORunnable act) {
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
