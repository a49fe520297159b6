package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.rights.ModeRules;
import dev.troupe.gfs.rights.UserRights;
import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import dev.troupe.net.users.Login;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;

/**
 * HDFS shows a snapshot of {@code /d} at {@code /d/.snapshot/NAME}. A copy there would be part of
 * the next one, so GFS keeps it at {@code /.snapshots/d/.snapshot/NAME}.
 */
final class SnapshotOperations {

  private static final String HOME = UserRights.SNAPSHOTS_FOLDER;
  private static final String PART = ".snapshot";
  private static final DateTimeFormatter USUAL_NAME =
      DateTimeFormatter.ofPattern("'s'yyyyMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Request request;
  private final boolean isAdmin;
  private final Gfs gfs;
  private final Gfs checked;

  SnapshotOperations(Call call) {
    this.request = call.request();
    this.isAdmin = call.caller().user().stream().allMatch(Login::isAdmin);
    this.gfs = call.unchecked();
    this.checked = call.gfs();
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
    if (at.path().equals("/") && !isAdmin) {
      throw Kind.DENIED.because("Permission denied: only an administrator takes snapshots of /");
    }
    String name = request.text("snapshotname").orElseGet(() -> USUAL_NAME.format(Instant.now()));
    String path = shown(at, name);
    return charge(at)
        .thenCompose(done -> enclose(at))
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

  /** The folders above keep others out of a snapshot even after they are renamed or deleted. */
  private CompletionStage<Done> enclose(Lookup at) {
    String all = HOME + Lookup.child(at.path(), PART);
    return ModeRules.enclosed(at.above(), at.existing(0))
        .map(
            closed ->
                gfs.mkdirs(all)
                    .thenCompose(done -> gfs.setOwner(all, closed.owner(), null))
                    .thenCompose(done -> gfs.setPermission(all, 0700)))
        .orElse(completedFuture(Done.done()));
  }

  /**
   * The root has all snapshots, so each one of it would double their names. It also has the working
   * folders, which only their paths keep closed.
   */
  private CompletionStage<Done> dropOlder(String copyOfRoot) {
    return Stream.of(HOME, UserRights.JOBS_FOLDER, UserRights.UPLOADS_FOLDER)
        .map(
            folder ->
                gfs.deleteForGood(copyOfRoot + folder, true)
                    .exceptionally(RemoteException.onRefusal(Done.done(), Refusal.NOT_FOUND)))
        .reduce(completedFuture(Done.done()), (all, next) -> all.thenCompose(done -> next));
  }

  CompletionStage<Done> rename(Lookup at) {
    return remover(at).rename(named(at, "oldsnapshotname"), named(at, "snapshotname"), false);
  }

  CompletionStage<Done> delete(Lookup at) {
    return remover(at).delete(named(at, "snapshotname"), true);
  }

  /** A snapshot outlives its folder, and then its own modes decide. */
  private Gfs remover(Lookup at) {
    return at.found().filter(at.modes()::owns).isPresent() ? gfs : checked;
  }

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
