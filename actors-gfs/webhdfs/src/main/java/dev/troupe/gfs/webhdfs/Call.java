package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.FileAttributes;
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
record Call(Caller caller, Gfs gfs, Optional<String> checked, ActorSystem<?> system) {

  Request request() {
    return caller.request();
  }

  CompletionStage<Lookup> lookup() {
    return lookup(request().path());
  }

  /** Of a path as the client names it. */
  CompletionStage<Lookup> lookup(String path) {
    caller.require(path);
    return Lookup.of(gfs, SnapshotOperations.stored(path, request().op().changes()), checked);
  }

  /**
   * Gives a new file or folder its owner and permission. It is there by now, so the call succeeds
   * even if somebody has moved it.
   *
   * @param at the path as it was before
   */
  CompletionStage<?> label(Lookup at, int permission) {
    if (request().user().isEmpty() && request().permission().isEmpty()) {
      return completedFuture(Done.done());
    }
    CompletionStage<Done> labelled = setAttributes(at.path(), permission);
    for (String folder : at.missingAbove()) {
      labelled = labelled.thenCompose(done -> setUnlessSet(folder));
    }
    return labelled.exceptionally(
        RemoteException.onRefusal(
            Done.done(), Refusal.NOT_FOUND, Refusal.NOT_A_FOLDER, Refusal.BAD_REQUEST));
  }

  /**
   * A folder on the way stays open to all, unlike in HDFS, because programs of several users rely
   * on that. Somebody else may have made it during an upload.
   */
  private CompletionStage<Done> setUnlessSet(String folder) {
    return gfs.stat(folder)
        .thenCompose(
            now ->
                now.attributes().equals(FileAttributes.NONE) && caller.mayWrite(folder)
                    ? setAttributes(folder, 0777)
                    : completedFuture(Done.done()));
  }

  private CompletionStage<Done> setAttributes(String path, int permission) {
    CompletionStage<Done> owned =
        request()
            .user()
            .map(name -> gfs.setOwner(path, name, null))
            .orElse(completedFuture(Done.done()));
    return gfs.setPermission(path, permission).thenCombine(owned, (first, second) -> first);
  }
}
