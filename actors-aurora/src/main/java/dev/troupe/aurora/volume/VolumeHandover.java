package dev.troupe.aurora.volume;

import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Handover;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.annotation.InternalApi;

/** Moves the segments and the writer off a node that leaves. */
@InternalApi
public record VolumeHandover(VolumeAdmin admin) implements DataHolder {
  @Override
  public CompletionStage<Handover> retire(String leaving, boolean isAlone) {
    if (isAlone) {
      return CompletableFuture.completedFuture(
          Handover.refused(leaving + " is the only node that can hold the database"));
    }
    return Handover.askedOf(
        "the manager", admin.drain(leaving).thenApply(status -> handover(status, leaving)));
  }

  private static Handover handover(VolumeStatus status, String leaving) {
    int left = status.segmentsOn(leaving);
    if (left > 0) {
      return Handover.moving(left + " segments to move");
    }
    return status.writer().equals(leaving) ? Handover.moving("the writer to move") : Handover.DONE;
  }

  @Override
  public CompletionStage<?> keep(String node) {
    return admin.undrain(node).toCompletableFuture().orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS);
  }
}
