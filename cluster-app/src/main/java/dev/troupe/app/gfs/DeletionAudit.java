package dev.troupe.app.gfs;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.common.GfsAudit;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The audit lines of the deletions that a node asks for on behalf of a command.
 *
 * @param files tells whether a path is a folder
 */
record DeletionAudit(Audit audit, Origin by, Gfs files) {

  <T> CompletionStage<T> recorded(CompletionStage<T> change, AuditEvent event) {
    return audit.recordAfter(change, event, GfsException::hadNoEffect);
  }

  /** Once the result is cancelled, as by Ctrl-C, the deletion is neither begun nor repeated. */
  <T> CompletionStage<T> of(String path, boolean forGood, Supplier<CompletionStage<T>> change) {
    Optional<AuditEvent> event = GfsAudit.deleted(by, path, forGood);
    if (event.isEmpty()) {
      return change.get();
    }
    CompletableFuture<Boolean> check = isFolder(path).toCompletableFuture();
    CompletableFuture<Void> ended = new CompletableFuture<>();
    CompletableFuture<T> result =
        check.thenCompose(
            isFolder -> {
              CompletableFuture<T> deletion =
                  (isFolder ? recorded(change.get(), event.get()) : change.get())
                      .toCompletableFuture();
              var unused = ended.thenRun(() -> deletion.cancel(false));
              return deletion;
            });
    var unused = result.whenComplete((value, failure) -> ended.complete(null));
    return result;
  }

  /** A path that is gone may be that of a repeated request, whose answer the master has. */
  private CompletionStage<Boolean> isFolder(String path) {
    return files
        .stat(path)
        .thenApply(file -> file.kind() == FileKind.FOLDER)
        .exceptionallyCompose(
            failure ->
                GfsException.hadNoEffect(failure.getCause())
                    ? CompletableFuture.completedFuture(false)
                    : CompletableFuture.failedFuture(failure));
  }
}
