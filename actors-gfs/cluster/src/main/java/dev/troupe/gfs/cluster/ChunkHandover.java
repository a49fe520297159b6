package dev.troupe.gfs.cluster;

import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.Retirement;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;

/**
 * Moves the chunks off a node that leaves.
 *
 * @param connect opens a client for one question, so that none waits on after its time is over
 */
@InternalApi
public record ChunkHandover(Supplier<Gfs> connect) implements DataHolder {
  @Override
  public CompletionStage<Handover> retire(String node, boolean isAlone) {
    return isAlone
        ? CompletableFuture.completedFuture(Handover.refused(node + " has the only chunkserver"))
        : ask(gfs -> gfs.retire(node)).thenApply(ChunkHandover::of);
  }

  @Override
  public CompletionStage<?> keep(String node) {
    return ask(gfs -> gfs.endRetirement(node));
  }

  private static Handover of(Retirement now) {
    if (now.mayLeave()) {
      return Handover.DONE;
    } else if (!now.obstacle().isEmpty()) {
      return Handover.waiting(now.obstacle());
    }
    String left =
        String.format(Locale.ROOT, "%d chunks to move, %.1f MB", now.chunks(), now.bytes() / 1e6);
    return Handover.moving(now.remark().isEmpty() ? left : left + ", " + now.remark());
  }

  private <T> CompletionStage<T> ask(Function<Gfs, CompletionStage<T>> request) {
    return CompletableFuture.completedFuture(connect)
        .thenCompose(client -> ask(client.get(), request));
  }

  private static <T> CompletionStage<T> ask(Gfs gfs, Function<Gfs, CompletionStage<T>> request) {
    return request
        .apply(gfs)
        .toCompletableFuture()
        .orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS)
        .whenComplete((answer, failure) -> gfs.close())
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    failure.getCause() instanceof TimeoutException
                        ? new TimeoutException("the master does not answer")
                        : failure));
  }
}
