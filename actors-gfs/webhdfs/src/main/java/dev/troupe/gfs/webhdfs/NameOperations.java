package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.rights.ModeRules;
import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The operations that change names and attributes, with the answers that HDFS gives. */
final class NameOperations {

  static final int FOLDER_PERMISSION = Integer.parseInt("755", 8);
  static final int FILE_PERMISSION = Integer.parseInt("644", 8);

  /**
   * Where Hadoop's and Spark's committers and {@code hadoop fs -put} keep unfinished output. Kept
   * for undeleting, it would push out the deletions that somebody may want back.
   */
  private static final Pattern SCRATCH =
      Pattern.compile("/(_temporary|\\.spark-staging-[^/]+|[^/]+\\._COPYING_)(/|$)");

  private final Call call;
  private final Request request;
  private final Gfs gfs;

  NameOperations(Call call) {
    this.call = call;
    this.request = call.request();
    this.gfs = call.gfs();
  }

  CompletionStage<Boolean> mkdirs(Lookup at) {
    Call making = call.making(FOLDER_PERMISSION);
    if (at.hasFolder()) {
      return completedFuture(true);
    }
    at.mayChangeName();
    return making
        .gfs()
        .mkdirs(at.path())
        .thenCompose(made -> making.label(at.path()))
        .thenApply(done -> true);
  }

  CompletionStage<Boolean> delete(Lookup at) {
    boolean recursive = request.flag("recursive", false);
    if (at.found().isEmpty()) {
      return completedFuture(false);
    } else if (at.path().equals("/")) {
      return gfs.list("/", "", 1)
          .thenApply(
              first -> {
                if (!recursive && !first.isEmpty()) {
                  throw Kind.NOT_EMPTY.because("/ is not empty");
                }
                return false;
              });
    }
    at.mayChangeName();
    boolean scratch = SCRATCH.matcher(at.path()).find();
    return (scratch ? gfs.deleteForGood(at.path(), recursive) : gfs.delete(at.path(), recursive))
        .thenApply(done -> true)
        .exceptionally(RemoteException.onRefusal(false, Refusal.NOT_FOUND));
  }

  /** Hadoop has two renames: the older answers true or false, and the one with options fails. */
  CompletionStage<HttpResponse> rename(Lookup from) {
    List<String> options = request.options("renameoptions", "NONE", "OVERWRITE", "TO_TRASH");
    CompletionStage<Lookup> destination =
        call.lookup(Request.checked(request.required("destination")));
    if (!options.isEmpty()) {
      return destination
          .thenCompose(to -> renameOrFail(from, to, options.contains("OVERWRITE")))
          .thenApply(done -> Responses.empty());
    }
    return destination
        .thenCompose(
            to ->
                to.hasFolder() && !from.path().equals("/")
                    ? call.lookup(Lookup.child(to.path(), Lookup.name(from.path())))
                    : completedFuture(to))
        .thenCompose(to -> renameIfPossible(from, to))
        .thenApply(Responses::bool);
  }

  private CompletionStage<Boolean> renameIfPossible(Lookup from, Lookup to) {
    if (from.found().isEmpty() || isBelow(to, from)) {
      return completedFuture(false);
    } else if (to.found().isPresent()) {
      return completedFuture(from.path().equals(to.path()));
    }
    from.mayChangeName();
    to.mayChangeName();
    return gfs.rename(from.path(), to.path(), false)
        .thenApply(done -> true)
        .exceptionally(RemoteException.onRefusal(false, Refusal.NOT_FOUND, Refusal.ALREADY_EXISTS));
  }

  private CompletionStage<Done> renameOrFail(Lookup from, Lookup to, boolean overwrite) {
    from.existing(0);
    if (from.path().equals(to.path())) {
      throw Kind.EXISTS.because("source and destination are both " + to.path());
    } else if (isBelow(to, from) || to.path().equals("/")) {
      throw Kind.FAILED.because(from.path() + " cannot become " + to.path());
    } else if (to.found().isPresent() && to.hasFolder() != from.hasFolder()) {
      throw Kind.FAILED.because(
          "of " + from.path() + " and " + to.path() + " only one is a folder");
    }
    from.mayChangeName();
    to.mayChangeName();
    // The master replaces no folder, so an empty one is deleted first.
    CompletionStage<Done> free =
        overwrite && to.hasFolder()
            ? gfs.deleteForGood(to.path(), false)
            : completedFuture(Done.done());
    return free.thenCompose(done -> gfs.rename(from.path(), to.path(), overwrite));
  }

  private static boolean isBelow(Lookup inner, Lookup outer) {
    return inner.path().startsWith(Lookup.child(outer.path(), ""));
  }

  CompletionStage<Boolean> setReplication(Lookup at) {
    int replicas =
        request
            .replication()
            .orElseGet(() -> GfsSettings.of(call.system().settings().config()).replication());
    return at.found().isEmpty() || at.hasFolder()
        ? completedFuture(false)
        : gfs.setReplication(at.file(ModeRules.WRITE).path(), replicas).thenApply(done -> true);
  }

  CompletionStage<Done> setTimes(Lookup at) {
    long modified = request.number("modificationtime", -1, Long.MAX_VALUE).orElse(-1L);
    long accessed = request.number("accesstime", -1, Long.MAX_VALUE).orElse(-1L);
    return gfs.setTimes(at.existing(ModeRules.WRITE).path(), modified, accessed);
  }

  CompletionStage<Done> setPermission(Lookup at) {
    int permission = request.permission().orElse(FOLDER_PERMISSION);
    return gfs.setPermission(at.owned().path(), permission);
  }

  CompletionStage<Done> setOwner(Lookup at) {
    Optional<String> owner = request.name("owner");
    Optional<String> group = request.name("group");
    if (owner.isEmpty() && group.isEmpty()) {
      throw RemoteException.badParameter("owner", "neither it nor group is given");
    }
    // Names that are only claimed include no administrator, who alone could give a file away.
    Gfs setter = call.caller().user().isPresent() ? gfs : call.unchecked();
    return setter.setOwner(at.owned().path(), owner.orElse(null), group.orElse(null));
  }
}
