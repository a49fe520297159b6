package dev.troupe.vmft;

import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Handover;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.annotation.InternalApi;

/**
 * Moves the guests off a node that leaves.
 *
 * @param lives whether a node runs; nothing can be moved off any other
 */
@InternalApi
public record GuestHandover(Guests guests, Predicate<String> lives) implements DataHolder {
  private static final Set<GuestStatus.State> ENDED =
      Set.of(GuestStatus.State.EXITED, GuestStatus.State.FAILED);

  @Override
  public CompletionStage<Handover> retire(String leaving, boolean isAlone) {
    return lives.test(leaving)
        ? Handover.askedOf(
            "the arbiter", guests.list().thenCompose(all -> handover(all, leaving, isAlone)))
        : CompletableFuture.completedFuture(Handover.DONE);
  }

  /** The arbiter keeps no node from taking guests. */
  @Override
  public CompletionStage<?> keep(String node) {
    return CompletableFuture.completedFuture(null);
  }

  /** Moves one primary at a time. A backup is replaced by itself when its node has gone. */
  private CompletionStage<Handover> handover(
      List<GuestStatus> all, String leaving, boolean isAlone) {
    Optional<String> node = Optional.of(leaving);
    List<GuestStatus> primaries = new ArrayList<>();
    for (GuestStatus guest : all) {
      boolean isPrimary = guest.primary().equals(node);
      if (guest.state() == GuestStatus.State.STOPPED) {
        if (isPrimary || guest.backup().equals(node)) {
          return refused(
              "has a checkpoint of the stopped guest " + guest.name() + ": start or remove it",
              leaving);
        }
      } else if (isPrimary && !ENDED.contains(guest.state())) {
        primaries.add(guest);
      }
    }
    if (primaries.isEmpty()) {
      return CompletableFuture.completedFuture(Handover.DONE);
    } else if (isAlone) {
      return refused("is the only node that can run guests", leaving);
    }
    GuestStatus next = primaries.get(0);
    Handover moving = Handover.moving(primaries.size() + " guests to move");
    // A second order could arrive after the first move, and would bring the guest back.
    return next.isReady() && !next.detail().startsWith("moving")
        ? guests.move(next.name(), Optional.empty()).thenApply(begun -> moving)
        : CompletableFuture.completedFuture(moving);
  }

  private static CompletionStage<Handover> refused(String why, String leaving) {
    return CompletableFuture.completedFuture(Handover.refused(leaving + " " + why));
  }
}
