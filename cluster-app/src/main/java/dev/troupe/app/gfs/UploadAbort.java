package dev.troupe.app.gfs;

import dev.troupe.app.process.ShutdownHooks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;

/**
 * The end of a {@link RemoteUpload} that fails or gets Ctrl-C. Without it the node would wait for
 * {@link UploadSessions#IDLE}, and the unfinished file would hold its quota for as long.
 */
final class UploadAbort {
  private static final long LIMIT_SECONDS = 3;

  private final UploadCalls node;
  private final Thread atCtrlC = new Thread(() -> send().join(), "troupe-abort-upload");
  private volatile Long session;

  UploadAbort(UploadCalls node) {
    this.node = node;
  }

  long arm(long opened) {
    session = opened;
    Runtime.getRuntime().addShutdownHook(atCtrlC);
    return opened;
  }

  /** The same outcome, once a failed upload's session is gone. */
  <T> CompletionStage<T> ifFailed(CompletionStage<T> upload) {
    return upload
        .exceptionallyCompose(failure -> send().thenCompose(sent -> upload))
        .whenComplete((file, failure) -> ShutdownHooks.callOff(atCtrlC));
  }

  /** It never fails, because a node that it does not reach ends the session by itself. */
  private CompletableFuture<Done> send() {
    Long open = session;
    return open == null
        ? CompletableFuture.completedFuture(null)
        : node.abort(open)
            .toCompletableFuture()
            .orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS)
            .exceptionally(unheard -> null);
  }
}
