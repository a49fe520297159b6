package dev.troupe.app.gfs;

import dev.troupe.app.calls.Call;
import dev.troupe.app.calls.Fallback;
import dev.troupe.app.calls.SocketClient;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;

/**
 * Sends a command's calls to a {@link GfsSocket}, where they block. From the first call that needs
 * the data lane, all take that.
 */
final class SocketGfs implements AutoCloseable {

  /** Keeps a large folder out of the node's heap. */
  private static final int PAGE = 1_000;

  private final SocketClient socket;
  private final Fallback<GfsConnection> lane;
  private final Gfs gfs = Call.proxy(Gfs.class, this::route);

  SocketGfs(SocketClient socket, Supplier<GfsConnection> otherwise) {
    this.socket = socket;
    this.lane = new Fallback<>(otherwise);
  }

  Gfs gfs() {
    return gfs;
  }

  GfsConnection lane() {
    GfsConnection own = lane.get();
    socket.close();
    return own;
  }

  private Object route(Call call) {
    if (socket.isOpen() && GfsSocket.isChange(call)) {
      Call once = new Call(call.method(), call.arguments(), new SecureRandom().nextLong());
      return socket.call(once).orElseGet(() -> GfsSocket.changeOnce(once, lane()::connectNamedBy));
    } else if (!socket.isOpen() || !GfsSocket.isRepeatable(call)) {
      return call.on(lane().gfs());
    } else if (call.method().getName().equals("list") && call.arguments().size() == 1) {
      return list((String) call.arguments().get(0));
    }
    return socket.call(call).orElseGet(() -> (CompletionStage<?>) call.on(lane().gfs()));
  }

  private CompletionStage<List<FileStatus>> list(String folder) {
    return CompletableFuture.completedFuture(folder).thenApply(this::listInPages);
  }

  private List<FileStatus> listInPages(String folder) {
    List<FileStatus> all = new ArrayList<>();
    for (String after = ""; after != null; ) {
      List<FileStatus> page = GfsConnection.await(gfs.list(folder, after, PAGE));
      all.addAll(page);
      after = page.size() < PAGE ? null : GfsGlob.name(page.get(PAGE - 1));
    }
    return all;
  }

  /** Empty if the data lane has to stream the file. */
  Optional<ByteString> read(FileStatus file) {
    return file.kind() == FileKind.PLAIN && file.length() <= GfsSocket.SMALL_FILE
        ? socket.attempt(Gfs.class, node -> node.readAt(file, 0, (int) file.length()))
        : Optional.empty();
  }

  @Override
  public void close() {
    socket.close();
    lane.ifMade().ifPresent(GfsConnection::close);
  }
}
