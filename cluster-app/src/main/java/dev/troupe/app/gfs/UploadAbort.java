package dev.troupe.app.gfs;

import dev.troupe.app.calls.GatewayClient;
import dev.troupe.app.calls.GatewayClient.Reply;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;

/**
 * The end of a {@link RemoteUpload} that fails or gets Ctrl-C. Without it the node would wait for
 * {@link UploadSessions#IDLE}, and the unfinished file would hold its quota for as long.
 */
final class UploadAbort {
  private static final long LIMIT_SECONDS = 3;

  private final GatewayClient client;
  private final Thread atCtrlC = new Thread(() -> send().join(), "troupe-abort-upload");
  private volatile Reply session;

  UploadAbort(GatewayClient client) {
    this.client = client;
  }

  Reply arm(Reply opened) {
    session = opened;
    Runtime.getRuntime().addShutdownHook(atCtrlC);
    return opened;
  }

  /** The same outcome, once a failed upload's session is gone. */
  <T> CompletionStage<T> ifFailed(CompletionStage<T> upload) {
    return upload
        .exceptionallyCompose(failure -> send().thenCompose(sent -> upload))
        .whenComplete((file, failure) -> disarm());
  }

  /** It never fails, because a node that it does not reach ends the session by itself. */
  private CompletableFuture<Reply> send() {
    Reply open = session;
    return open == null
        ? CompletableFuture.completedFuture(null)
        : client
            .sendOnce(
                Optional.of(open.node()),
                "abort",
                ByteString.emptyByteString(),
                open.as(Long.class))
            .toCompletableFuture()
            .orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS)
            .exceptionally(unheard -> null);
  }

  private void disarm() {
    try {
      Runtime.getRuntime().removeShutdownHook(atCtrlC);
    } catch (IllegalStateException ending) {
      // The hook runs already.
    }
  }
}
