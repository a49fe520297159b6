package dev.troupe.app.gfs;

import dev.troupe.app.calls.Gateway;
import dev.troupe.app.calls.NodeSocket;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.cluster.Once;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.gfs.rights.ConfinedGfs;
import dev.troupe.gfs.rights.FileIds;
import dev.troupe.gfs.webhdfs.WebHdfsSettings;
import dev.troupe.mapreduce.owner.OwnerRights;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.Origin;
import dev.troupe.net.restore.RestoreGate;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Users;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.util.ByteString;

/** Serves a node's {@link GfsCalls} at its socket, and to logins at its gateway. */
final class GfsForCommands {

  /** A copy has one for each of its threads. */
  private static final int MAX_CONNECTIONS = 24;

  private static final int RECENT_IDS = 1 << 17;

  private final NodeContext context;
  private final GfsNode node;
  private final UploadSessions sessions;
  private final Supplier<FileIds> ids = new Once<>(() -> FileIds.recent(RECENT_IDS));

  /** Has the small windows of a port, which bound an upload's memory. */
  private final Supplier<Gfs> writer;

  GfsForCommands(NodeContext context, GfsNode node) {
    this.context = context;
    this.node = node;
    this.sessions = new UploadSessions(context.system());
    this.writer =
        new Once<>(
            () ->
                node.connect(
                    context.network(),
                    WebHdfsSettings.of(context.system().settings().config()).client()));
  }

  static Path socketPath(Path data, String node, int httpPort) {
    return NodeSocket.path(data.resolve("gfs-socket"), node, httpPort);
  }

  /** A command that is turned away learns the cause on its way to the data lane. */
  NodeSocket openSocket() {
    NodeSettings own = context.settings();
    return NodeSocket.open(
        socketPath(own.data(), own.name(), own.httpPort()),
        MAX_CONNECTIONS,
        GfsCalls.Trusted.class,
        call ->
            Users.get(context.system()).gate().isClosed(GfsService.NAME)
                ? CompletableFuture.failedFuture(new IllegalStateException(RestoreGate.WHY))
                : (CompletionStage<?>) call.on(calls(gfs -> gfs, Origin.SOCKET)));
  }

  Gateway openGateway() {
    return new Gateway(context, GfsService.NAME)
        .serve(GfsCalls.class, (user, by) -> calls(gfs -> confined(gfs, user), by))
        .serve(UploadCalls.class, (user, by) -> new Uploads(user));
  }

  private DirectGfsCalls calls(UnaryOperator<Gfs> confine, Origin by) {
    return new DirectGfsCalls(
        node.client(), this::connect, confine, Audit.get(context.system()), by);
  }

  private Gfs connect(RandomGenerator name) {
    if (node.masterNode().isEmpty()) {
      throw new Gateway.Busy("GFS has no master now");
    }
    return node.connectNamedBy(name);
  }

  private ConfinedGfs confined(Gfs gfs, Login user) {
    return new ConfinedGfs(gfs, new OwnerRights(user, Optional.empty()), ids.get());
  }

  private final class Uploads implements UploadCalls {
    private final Login user;

    Uploads(Login user) {
      this.user = user;
    }

    @Override
    public CompletionStage<Home> home() {
      return CompletableFuture.completedFuture(
          Home.of(user.name(), user.rightsTo(GfsService.NAME), user.mayRead(GfsService.NAME)));
    }

    @Override
    public CompletionStage<Done> mayWrite(String path) {
      return confined(node.client(), user).checkWrite(path);
    }

    @Override
    public CompletionStage<Long> beginWrite(String path, WriteOptions options) {
      return sessions.begin(user, confined(writer.get(), user).write(path, options));
    }

    @Override
    public CompletionStage<Long> beginAppend(String path) {
      return sessions.begin(user, confined(writer.get(), user).appendTo(path));
    }

    @Override
    public CompletionStage<Done> piece(long session, ByteString bytes) {
      return sessions.add(user, session, bytes);
    }

    @Override
    public CompletionStage<FileStatus> end(long session) {
      return sessions.end(user, session);
    }

    @Override
    public CompletionStage<Done> abort(long session) {
      return sessions.abort(user, session);
    }

    @Override
    public CompletionStage<Done> append(String path, List<Integer> lengths, ByteString bytes) {
      if (lengths.size() > RecordBatches.MAX_RECORDS) {
        throw new IllegalArgumentException("a call has too many records");
      }
      List<ByteString> records = new ArrayList<>();
      ByteString rest = bytes;
      for (int length : lengths) {
        records.add(rest.take(length));
        rest = rest.drop(length);
      }
      return confined(node.client(), user).append(path, records);
    }
  }
}
