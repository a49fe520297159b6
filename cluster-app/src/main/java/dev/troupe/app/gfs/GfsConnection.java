package dev.troupe.app.gfs;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.calls.Call;
import dev.troupe.app.calls.Fallback;
import dev.troupe.app.calls.GatewayClient;
import dev.troupe.app.calls.SocketClient;
import dev.troupe.app.client.CommandLane;
import dev.troupe.app.client.DataPortAccess;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.util.ByteString;

/** The file system of a cluster on this machine, for one command. */
public final class GfsConnection implements AutoCloseable {

  private final Supplier<CommandLane> lane;
  private final Gfs gfs;
  private final Optional<SocketGfs> borrowed;

  /** Null until a path needs it. */
  private Home home;

  private final Fallback<ActorSystem<?>> streams =
      new Fallback<>(() -> CommandLane.start(GfsService.NAME));

  private GfsConnection(CommandLane lane) {
    this.lane = () -> lane;
    this.gfs = Gfs.connect(lane.system(), lane.network(), lane.nodes());
    this.borrowed = Optional.empty();
  }

  private GfsConnection(RemoteGfs remote) {
    this.lane =
        () -> {
          throw new IllegalStateException("a login has no data connection");
        };
    this.gfs = remote;
    this.borrowed = Optional.empty();
  }

  private GfsConnection(SocketGfs node) {
    this.lane = () -> node.lane().lane.get();
    this.gfs = node;
    this.borrowed = Optional.of(node);
  }

  /**
   * Connects to a cluster.
   *
   * @throws CommandFailure if no node answers, or none plays in GFS
   */
  public static GfsConnection open(KnownCluster cluster) {
    return new GfsConnection(CommandLane.open(cluster, GfsService.NAME, GfsActors.CHUNK_SERVER));
  }

  /**
   * The same, but borrows the client of a node on this machine as long as it can. Calls may block.
   */
  public static GfsConnection throughNode(KnownCluster cluster) {
    if (!DataPortAccess.mayUseDataPort(cluster)) {
      return throughGateway(cluster);
    }
    for (Place node : cluster.places()) {
      Optional<SocketClient> socket =
          SocketClient.to(
              GfsForCommands.socketPath(node.data(), node.name(), node.http()),
              SocketClient.LIMITS);
      if (socket.isPresent()) {
        return new GfsConnection(new SocketGfs(socket.get(), new Fallback<>(() -> open(cluster))));
      }
    }
    return open(cluster);
  }

  /** Has the nodes make all calls, with the rights of the command's user. */
  public static GfsConnection throughGateway(KnownCluster cluster) {
    return new GfsConnection(new RemoteGfs(new GatewayClient(cluster, GfsService.NAME)));
  }

  /** Begins to load what {@link #throughNode} needs. */
  public static void prepare() {
    SocketClient.prepare(() -> Call.proxy(GfsCalls.Trusted.class, call -> null));
  }

  /** Sends all further calls over the data lane, where they do not block. */
  void useLane() {
    borrowed.ifPresent(SocketGfs::lane);
  }

  Optional<ByteString> readThroughNode(FileStatus file) {
    if (gfs instanceof RemoteGfs
        && file.kind() == FileKind.PLAIN
        && file.length() <= GfsLimits.PIECE) {
      return Optional.of(await(gfs.readAt(file, 0, (int) file.length())));
    }
    return borrowed.flatMap(node -> node.readSmall(file));
  }

  Gfs connectNamedBy(RandomGenerator random) {
    ClientSettings settings = ClientSettings.of(system().settings().config());
    return Gfs.connect(
        system(), new GfsClientWorld(network(), NodeClock.system(), random, settings, nodes()));
  }

  /** With a login, a relative path begins at the user's {@link Home}. Otherwise GFS refuses it. */
  public String resolve(String path) {
    return Home.isRelative(path) ? home().map(it -> it.resolve(path)).orElse(path) : path;
  }

  /** The folder that a command without a path shows. */
  public String defaultFolder() {
    return home().map(Home::orRoot).orElse("/");
  }

  private Optional<Home> home() {
    if (home == null && gfs instanceof RemoteGfs remote) {
      home = remote.home();
    }
    return Optional.ofNullable(home);
  }

  /** Fails with a {@link GfsException} if the command's login may not write the path. */
  public void requireWritable(String path) {
    if (gfs instanceof RemoteGfs remote) {
      remote.requireWritable(path);
    }
  }

  /** The file system. */
  public Gfs gfs() {
    return borrowed.map(SocketGfs::current).orElse(gfs);
  }

  /** Carries messages to the nodes. */
  public Network network() {
    return lane.get().network();
  }

  /** Where a further client on this network finds the master. */
  public List<Address> nodes() {
    return lane.get().nodes();
  }

  /** Runs streams. */
  public ActorSystem<?> system() {
    return gfs instanceof RemoteGfs ? streams.get() : lane.get().system();
  }

  /**
   * Waits for a result.
   *
   * @throws GfsException if GFS refuses
   * @throws UncheckedIOException if a file of this machine cannot be read or written
   */
  public static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw unwrapped(e);
    }
  }

  /** Waits for a result or a failure, and leaves both in the stage. */
  public static void awaitEnd(CompletionStage<?> stage) {
    stage.handle((result, failure) -> null).toCompletableFuture().join();
  }

  /** Streams wrap what has failed, and some of it twice. */
  public static RuntimeException unwrapped(CompletionException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException io) {
        return new UncheckedIOException(io);
      } else if (cause instanceof GfsException refusal) {
        return refusal;
      }
    }
    return failure.getCause() instanceof RuntimeException cause ? cause : failure;
  }

  @Override
  public void close() {
    if (borrowed.isPresent()) {
      borrowed.get().close();
    } else if (gfs instanceof RemoteGfs) {
      streams.ifMade().ifPresent(ActorSystem::terminate);
    } else {
      gfs.close();
      lane.get().close();
    }
  }
}
