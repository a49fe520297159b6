package dev.troupe.craq;

import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Handover;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.annotation.InternalApi;

/** Moves the chains off a node that leaves. */
@InternalApi
public record ChainHandover(CraqAdmin admin) implements DataHolder {
  @Override
  public CompletionStage<Handover> retire(String leaving, boolean isAlone) {
    if (isAlone) {
      return CompletableFuture.completedFuture(
          Handover.refused(leaving + " is the only node that can hold chains"));
    }
    return Handover.askedOf(
        "the manager", admin.drain(leaving).thenApply(status -> handover(status, leaving)));
  }

  private static Handover handover(CraqStatus status, String leaving) {
    int left = status.chainsOn(leaving);
    return left == 0 ? Handover.DONE : Handover.moving(left + " chains to move");
  }

  @Override
  public CompletionStage<?> keep(String node) {
    return admin.undrain(node).toCompletableFuture().orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS);
  }
}
