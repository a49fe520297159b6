package dev.troupe.app.gfs;

import dev.troupe.app.calls.Call;
import dev.troupe.app.calls.NodeSocket;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.gfs.common.SharedName;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.Origin;
import dev.troupe.net.restore.RestoreGate;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The {@link NodeSocket} for those calls of {@link Gfs} that need no stream.
 *
 * <p>A change must take effect once, although the command repeats it if the node fails. So both
 * make it as the first request of a client whose name they draw from the call's ticket. The master
 * then takes the two for one request.
 */
final class GfsSocket {

  /** Of a file that is read or written in one call. */
  static final int SMALL_FILE = 256 << 10;

  /** A copy has one for each of its threads. */
  private static final int MAX_CONNECTIONS = 24;

  /** A draft that is written twice is collected like any that was given up. */
  private static final Set<String> REPEATABLE =
      Set.of(
          "stat", "list", "contentSummary", "quotas", "locations", "usage", "readAt", "writeDraft");

  private static final Set<String> CHANGES =
      Set.of("mkdirs", "delete", "deleteForGood", "rename", "undelete", "purge", "publishDraft");

  private GfsSocket() {}

  static Path path(Path data, String node, int httpPort) {
    return NodeSocket.path(data.resolve("gfs-socket"), node, httpPort);
  }

  static boolean isRepeatable(Call call) {
    return REPEATABLE.contains(call.method().getName());
  }

  static boolean isChange(Call call) {
    return CHANGES.contains(call.method().getName());
  }

  /** A command that is turned away learns the cause on its way to the data lane. */
  static NodeSocket open(NodeSettings node, GfsNode gfs, Audit audit, BooleanSupplier isClosed) {
    return NodeSocket.open(
        path(node.data(), node.name(), node.httpPort()),
        MAX_CONNECTIONS,
        Gfs.class,
        call ->
            isClosed.getAsBoolean()
                ? CompletableFuture.failedFuture(new IllegalStateException(RestoreGate.WHY))
                : serve(call, gfs, audit));
  }

  private static CompletionStage<?> serve(Call call, GfsNode gfs, Audit audit) {
    if (isRepeatable(call)) {
      return (CompletionStage<?>) call.on(gfs.client());
    } else if (isChange(call) && gfs.masterNode().isPresent()) {
      return new DeletionAudit(audit, Origin.SOCKET, gfs.client())
          .around(
              call.method().getName(),
              () -> (String) call.arguments().get(0),
              () -> changeOnce(call, gfs::connectNamedBy));
    }
    return CompletableFuture.failedFuture(
        new UnsupportedOperationException(call.method().getName()));
  }

  /** Cancelling the stage ends the repeating of the request. */
  static CompletionStage<?> changeOnce(Call call, Function<RandomGenerator, Gfs> connect) {
    Gfs client = connect.apply(new SharedName(call.ticket()));
    CompletableFuture<?> result = ((CompletionStage<?>) call.on(client)).toCompletableFuture();
    var unused = result.whenComplete((value, failure) -> client.close());
    return result;
  }
}
