package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.Refusal;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One request that is being answered, with what its operation needs.
 *
 * @param checked whose permissions are checked, if anybody's
 */
record Call(Request request, Gfs gfs, Optional<String> checked, ActorSystem<?> system) {

  CompletionStage<Lookup> lookup() {
    return lookup(request.path());
  }

  /** Of a path as the client names it. */
  CompletionStage<Lookup> lookup(String path) {
    return Lookup.of(gfs, SnapshotOperations.stored(path, request.op().changes()), checked);
  }

  /**
   * Gives a new file or folder its owner and permission. It is there by now, so the call succeeds
   * even if somebody has moved it, or a cluster in mid-upgrade refuses attributes.
   */
  CompletionStage<?> label(String path, int permission) {
    Optional<String> owner = request.user();
    if (owner.isEmpty() && request.permission().isEmpty()) {
      return completedFuture(Done.done());
    }
    CompletionStage<Done> owned =
        owner.map(name -> gfs.setOwner(path, name, null)).orElse(completedFuture(Done.done()));
    return gfs.setPermission(path, request.permission().orElse(permission))
        .thenCombine(owned, (first, second) -> first)
        .exceptionally(
            RemoteException.onRefusal(Done.done(), Refusal.NOT_FOUND, Refusal.BAD_REQUEST));
  }
}
