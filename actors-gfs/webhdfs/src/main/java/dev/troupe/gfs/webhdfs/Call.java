package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.rights.ModeRules;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One request that is being answered, with what its operation needs.
 *
 * @param unchecked passes all modes
 */
record Call(Caller caller, Gfs unchecked, Requester by, ActorSystem<?> system) {

  Gfs gfs() {
    return unchecked.onBehalfOf(by);
  }

  Request request() {
    return caller.request();
  }

  CompletionStage<Lookup> lookup() {
    return lookup(request().path());
  }

  /** Of a path as the client names it. */
  CompletionStage<Lookup> lookup(String path) {
    caller.require(path);
    String stored = SnapshotOperations.stored(path, request().op().changes());
    return Lookup.of(gfs(), stored, new ModeRules(by), request().op() == Op.CREATESNAPSHOT);
  }

  /**
   * For making a file or folder. Without a permission, that of a login has no mode, as at the other
   * ways in.
   *
   * @param usual the mode that HDFS gives
   */
  Call making(int usual) {
    int mode =
        request()
            .permission()
            .orElse(caller.user().isPresent() || by.user().isEmpty() ? -1 : usual);
    return new Call(caller, unchecked, by.making(mode), system);
  }

  /**
   * Gives a new file or folder its owner and mode, if the master is one that knows no users. It is
   * there by now, so the call succeeds even if somebody has moved it.
   */
  CompletionStage<?> label(String path) {
    CompletionStage<Done> done = completedFuture(Done.done());
    if (by.equals(Requester.NONE)) {
      return done;
    }
    Gfs gfs = gfs();
    return gfs.stat(path)
        .thenCompose(
            now ->
                now.attributes().equals(FileAttributes.NONE)
                    ? gfs.setOwner(path, by.user(), null)
                        .thenCompose(
                            owned ->
                                by.permission() < 0
                                    ? done
                                    : gfs.setPermission(path, by.permission()))
                    : done)
        .exceptionally(
            RemoteException.onRefusal(
                Done.done(), Refusal.NOT_FOUND, Refusal.NOT_A_FOLDER, Refusal.BAD_REQUEST));
  }
}
