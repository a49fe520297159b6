package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * HDFS shows a snapshot of {@code /d} at {@code /d/.snapshot/NAME}. A copy there would be part of
 * the next one, so GFS keeps it at {@code /.snapshots/d/.snapshot/NAME}.
 */
final class SnapshotOperations {

  private static final String HOME = "/.snapshots";
  private static final String PART = ".snapshot";
  private static final DateTimeFormatter USUAL_NAME =
      DateTimeFormatter.ofPattern("'s'yyyyMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Request request;
  private final Gfs gfs;

  SnapshotOperations(Call call) {
    this.request = call.request();
    this.gfs = call.gfs();
  }

  /** Where GFS has what a client calls so. No request may change a snapshot. */
  static String stored(String path, boolean changes) {
    boolean atHome = (path + "/").startsWith(HOME + "/");
    boolean inSnapshot = (path + "/").contains("/" + PART + "/");
    if (changes && (atHome || inSnapshot)) {
      throw Kind.READ_ONLY.because(path + " is reserved for snapshots, which do not change");
    }
    return inSnapshot && !atHome ? HOME + path : path;
  }

  /** Every folder may have snapshots. */
  static void allow(Lookup at) {
    if (!Lookup.isFolder(at.owned())) {
      throw Kind.FAILED.because(at.path() + " is not a folder");
    }
  }

  /** Completes with the path at which the client reads it. */
  CompletionStage<String> create(Lookup at) {
    allow(at);
    String name = request.text("snapshotname").orElseGet(() -> USUAL_NAME.format(Instant.now()));
    String path = shown(at, name);
    return charge(at)
        .thenCompose(done -> gfs.snapshot(at.path(), HOME + path))
        .thenCompose(done -> at.path().equals("/") ? dropOlder(HOME + path) : completedFuture(done))
        .thenApply(done -> path);
  }

  /** A folder's snapshots count towards its quotas, or they would keep what its user deletes. */
  private CompletionStage<Done> charge(Lookup at) {
    return gfs.quotas(at.path())
        .thenCompose(
            quotas ->
                quotas.isEmpty()
                    ? completedFuture(Done.done())
                    : gfs.makeStagingFolder(HOME + Lookup.child(at.path(), PART), at.path()));
  }

  /** The root has all snapshots, so each one of it would double their names. */
  private CompletionStage<Done> dropOlder(String copyOfRoot) {
    return gfs.deleteForGood(copyOfRoot + HOME, true)
        .exceptionally(RemoteException.onRefusal(Done.done(), Refusal.NOT_FOUND));
  }

  CompletionStage<Done> rename(Lookup at) {
    return gfs.rename(named(at, "oldsnapshotname"), named(at, "snapshotname"), false);
  }

  CompletionStage<Done> delete(Lookup at) {
    return gfs.delete(named(at, "snapshotname"), true);
  }

  /** A snapshot outlives its folder, and then anybody may remove it. */
  private String named(Lookup at, String parameter) {
    if (at.found().isPresent()) {
      at.owned();
    }
    return HOME + shown(at, request.required(parameter));
  }

  private static String shown(Lookup at, String name) {
    if (!Request.isPart(name)) {
      throw RemoteException.badParameter("snapshotname", name + " is not the name of a folder");
    }
    return Lookup.child(at.path(), PART + "/" + name);
  }
}
