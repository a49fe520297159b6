package dev.troupe.cluster.voters;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.annotation.InternalApi;

/**
 * Retires a node from a system whose manager drains it.
 *
 * @param data what the nodes hold, for messages
 * @param drain orders the move, and tells how far it is
 */
@InternalApi
public record Draining(
    String data,
    Function<String, CompletionStage<Handover>> drain,
    Function<String, CompletionStage<?>> undrain)
    implements DataHolder {

  @Override
  public CompletionStage<Handover> retire(String node, boolean isAlone) {
    return isAlone
        ? CompletableFuture.completedFuture(
            Handover.refused(node + " is the only node that can hold " + data))
        : Handover.askedOf("the manager", drain.apply(node));
  }

  @Override
  public CompletionStage<?> keep(String node) {
    return undrain.apply(node).toCompletableFuture().orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS);
  }
}
