package dev.troupe.app.gfs;

import dev.troupe.app.calls.Call;
import dev.troupe.app.calls.Fallback;
import dev.troupe.app.calls.SocketClient;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.Origin;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * GFS through the socket of a node on this machine, where calls block. From the first call that
 * fails there or needs a stream, all take the data lane.
 */
final class SocketGfs extends CalledGfs {

  private final SocketClient socket;
  private final Fallback<GfsConnection> lane;

  SocketGfs(SocketClient socket, Fallback<GfsConnection> lane) {
    super(Call.proxy(GfsCalls.Trusted.class, call -> route(call, socket, lane)));
    this.socket = socket;
    this.lane = lane;
  }

  /** The master writes the audit lines of the data lane. */
  private static Object route(Call call, SocketClient socket, Fallback<GfsConnection> lane) {
    Optional<CompletionStage<?>> answer = call.streams() ? Optional.empty() : socket.call(call);
    if (answer.isPresent()) {
      return answer.get();
    }
    GfsConnection own = lane.get();
    socket.close();
    return call.on(
        new DirectGfsCalls(own.gfs(), own::connectNamedBy, gfs -> gfs, new Audit(), Origin.SOCKET));
  }

  /** This client while the socket serves, and then the data lane's own. */
  Gfs current() {
    return socket.isOpen() ? this : lane().gfs();
  }

  GfsConnection lane() {
    GfsConnection own = lane.get();
    socket.close();
    return own;
  }

  /** Empty if the data lane has to stream the file. */
  Optional<ByteString> readSmall(FileStatus file) {
    return file.kind() == FileKind.PLAIN && file.length() <= GfsCalls.SMALL_FILE
        ? socket.attempt(GfsCalls.Trusted.class, node -> node.readAt(file, 0, (int) file.length()))
        : Optional.empty();
  }

  @Override
  public Source<ByteString, NotUsed> read(FileStatus file, long offset, long length) {
    return lane().gfs().read(file, offset, length);
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> write(String path, WriteOptions options) {
    return lane().gfs().write(path, options);
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> appendTo(String path) {
    return lane().gfs().appendTo(path);
  }

  @Override
  public CompletionStage<Done> append(String path, ByteString record) {
    return lane().gfs().append(path, record);
  }

  @Override
  public void close() {
    socket.close();
    lane.ifMade().ifPresent(GfsConnection::close);
  }
}
