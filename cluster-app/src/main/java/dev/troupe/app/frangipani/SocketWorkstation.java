package dev.troupe.app.frangipani;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.calls.Call;
import dev.troupe.app.calls.SocketClient;
import dev.troupe.app.client.DataPortAccess;
import dev.troupe.app.json.Json;
import dev.troupe.app.status.KnownCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * A command's end of an {@link FsSocket}. A result is empty if the node has failed or declined, and
 * so are all later ones.
 */
public final class SocketWorkstation implements AutoCloseable {
  private final SocketClient socket;

  private SocketWorkstation(SocketClient socket) {
    this.socket = socket;
  }

  /**
   * Empty unless a node on this machine lends one.
   *
   * @param limit for each call
   */
  public static Optional<SocketWorkstation> of(KnownCluster cluster, Duration limit) {
    DataPortAccess.requireAdministrator(cluster);
    SocketClient.Limits usual = SocketClient.LIMITS;
    SocketClient.Limits limits =
        limit.compareTo(usual.answer()) < 0
            ? new SocketClient.Limits(usual.greeting(), limit)
            : usual;
    return cluster.places().stream()
        .map(node -> FsSocket.path(node.data(), node.name(), node.http()))
        .flatMap(path -> SocketClient.to(path, limits).stream())
        .findFirst()
        .map(SocketWorkstation::new);
  }

  /** Begins to load what {@link #of} needs. */
  public static void prepare() {
    SocketClient.prepare(() -> Call.proxy(FsReads.class, call -> null));
  }

  /** The path's own entry, or no entry if nothing has the path. */
  public Optional<List<ObjectNode>> find(String path) throws IOException {
    return parsed(socket.attempt(FsReads.class, node -> node.find(path)));
  }

  public Optional<ObjectNode> stat(String path) throws IOException {
    return parsed(socket.attempt(FsReads.class, node -> node.stat(path)).map(List::of))
        .map(one -> one.get(0));
  }

  public Optional<List<ObjectNode>> list(String path) throws IOException {
    return parsed(socket.attempt(FsReads.class, node -> node.list(path)));
  }

  public Optional<ByteString> read(String path) {
    return socket.attempt(FsReads.class, node -> node.read(path));
  }

  private static Optional<List<ObjectNode>> parsed(Optional<List<String>> texts)
      throws IOException {
    List<ObjectNode> entries = new ArrayList<>();
    for (String text : texts.orElse(List.of())) {
      entries.add((ObjectNode) Json.MAPPER.readTree(text));
    }
    return texts.map(any -> entries);
  }

  @Override
  public void close() {
    var unused = socket.attempt(FsReads.class, FsReads::leave);
    socket.close();
  }
}
