package dev.troupe.raft.redis;

import dev.troupe.raft.GroupClient;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.lane.NodeLoop;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A port on which a group's key-value store speaks the Redis protocol. */
public final class RedisServer {

  /** A server that listens. */
  public interface Bound {
    /** The port it listens at. */
    int port();

    /**
     * Listens at a second port, where each connection is that of a client of Redis Cluster: see
     * {@link SlotMap.Divided}. Both ports share the host, password, TLS and limits.
     *
     * @param port 0 for any that is free
     * @return the port; fails with what the operating system says if it cannot be bound
     */
    default CompletionStage<Integer> openSlotsPort(int port) {
      return CompletableFuture.failedFuture(new UnsupportedOperationException("no second port"));
    }

    /** How many clients are connected. */
    int connections();

    /**
     * Stops listening and reading, and closes each connection when its commands are answered, at
     * the latest after the grace.
     */
    CompletionStage<Void> close(Duration grace);
  }

  private static final Logger LOG = LoggerFactory.getLogger(RedisServer.class);
  private static final int BACKLOG = 1024;

  private RedisServer() {}

  /**
   * Starts to listen. Other members may run an older version, so only commands of the first {@link
   * KvCommand#REVISION} are served.
   *
   * @param system where the group's member of this node runs
   * @param group where commands go
   * @param usage what this node's {@link dev.troupe.raft.kv.KvStateMachine} was made with
   * @param status how this node's member stands, for INFO; must be quick and must not block
   * @return fails with a {@link RedisSettings.InvalidSetting} if the two settings do not fit, and
   *     with what the operating system says if the address cannot be bound
   */
  public static CompletionStage<Bound> bind(
      ActorSystem<?> system,
      GroupClient group,
      RedisSettings settings,
      KvSettings limits,
      KvUsage usage,
      Supplier<Optional<RaftStatus>> status) {
    return bind(system, group, settings, limits, usage, status, () -> false, connection -> {});
  }

  /**
   * The same for a node that may leave the group, with something between each socket and the
   * protocol, such as TLS.
   *
   * @param removed true once it has: clients are then told so; must be quick and must not block
   * @param between adds it to a new connection, which has nothing yet
   */
  public static CompletionStage<Bound> bind(
      ActorSystem<?> system,
      GroupClient group,
      RedisSettings settings,
      KvSettings limits,
      KvUsage usage,
      Supplier<Optional<RaftStatus>> status,
      BooleanSupplier removed,
      Consumer<ChannelPipeline> between) {
    return bind(system, group, settings, limits, usage, status, removed, between, () -> 1);
  }

  /**
   * The same with scripts and the other commands of later revisions.
   *
   * @param revision the {@link KvCommand#REVISION} that all members of the group are known to have;
   *     must be quick and must not block
   */
  public static CompletionStage<Bound> bind(
      ActorSystem<?> system,
      GroupClient group,
      RedisSettings settings,
      KvSettings limits,
      KvUsage usage,
      Supplier<Optional<RaftStatus>> status,
      BooleanSupplier removed,
      Consumer<ChannelPipeline> between,
      IntSupplier revision) {
    Front front = new Front(group, settings, limits, usage, status, removed, revision);
    return bind(front, () -> loops(system, settings), between);
  }

  private static Loops loops(ActorSystem<?> system, RedisSettings settings) {
    return settings.onMembersThread() ? Loops.ofMembers(NodeLoop.of(system)) : Loops.own(settings);
  }

  /** The same on any loops. */
  static CompletionStage<Bound> bind(Front front, Supplier<Loops> threads) {
    return bind(front, threads, connection -> {});
  }

  private static CompletionStage<Bound> bind(
      Front front, Supplier<Loops> threads, Consumer<ChannelPipeline> between) {
    if (front.settings.maxOutputBytes() < front.limits.maxReplyBytes()) {
      return CompletableFuture.failedFuture(
          new RedisSettings.InvalidSetting(
              "troupe.redis.max-output-bytes",
              "must not be less than troupe.kv.max-reply-bytes = " + front.limits.maxReplyBytes()));
    }
    Loops loops = threads.get();
    ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    ChannelFuture binding =
        bootstrap(front, loops, new Connections(front, open, between, false))
            .bind(front.settings.host(), front.settings.port());
    CompletableFuture<Bound> bound = new CompletableFuture<>();
    binding.addListener(
        done -> {
          if (done.isSuccess()) {
            bound.complete(new Listening(front, binding.channel(), loops, open, between));
          } else {
            loops.end(() -> bound.completeExceptionally(done.cause()));
          }
        });
    return bound;
  }

  private static ServerBootstrap bootstrap(Front front, Loops loops, Connections connections) {
    int high = front.settings.outputHighWater();
    ServerBootstrap server = new ServerBootstrap();
    DeadClients.probe(server, loops);
    return server
        .group(loops.group())
        .channel(loops.channel())
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(
            ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(high / 2, high))
        .childHandler(connections);
  }

  private static final class Listening implements Bound {
    private final Front front;
    private final Channel server;
    private final Loops loops;
    private final ChannelGroup open;
    private final Consumer<ChannelPipeline> between;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    Listening(
        Front front,
        Channel server,
        Loops loops,
        ChannelGroup open,
        Consumer<ChannelPipeline> between) {
      this.front = front;
      this.server = server;
      this.loops = loops;
      this.open = open;
      this.between = between;
      front.port = port();
      var sampling =
          server
              .eventLoop()
              .scheduleWithFixedDelay(() -> front.stats.sample(), 1, 1, TimeUnit.SECONDS);
      server.closeFuture().addListener(done -> sampling.cancel(false));
      LOG.info("Redis protocol at {}", Addresses.text(server.localAddress()));
    }

    @Override
    public int port() {
      return ((InetSocketAddress) server.localAddress()).getPort();
    }

    @Override
    public CompletionStage<Integer> openSlotsPort(int port) {
      ChannelFuture binding =
          bootstrap(front, loops, new Connections(front, open, between, true))
              .bind(front.settings.host(), port);
      Channel second = binding.channel();
      server.closeFuture().addListener(done -> second.close());
      CompletableFuture<Integer> bound = new CompletableFuture<>();
      binding.addListener(
          done -> {
            if (done.isSuccess()) {
              open.add(second); // the server has ended only when this one has, too
              front.slotsPort = ((InetSocketAddress) second.localAddress()).getPort();
              LOG.info("Redis Cluster protocol at {}", Addresses.text(second.localAddress()));
              bound.complete(front.slotsPort);
            } else {
              bound.completeExceptionally(done.cause());
            }
          });
      return bound;
    }

    @Override
    public int connections() {
      return front.connections.get();
    }

    private static void shutDown(Channel channel) {
      RedisConnection connection = channel.pipeline().get(RedisConnection.class);
      if (connection != null) { // else it is being closed already
        connection.shutDown();
      }
    }

    @Override
    public CompletionStage<Void> close(Duration grace) {
      server.close();
      open.forEach(Listening::shutDown);
      GlobalEventExecutor.INSTANCE.schedule(
          () -> open.close(), grace.toMillis(), TimeUnit.MILLISECONDS);
      open.newCloseFuture().addListener(done -> loops.end(() -> closed.complete(null)));
      return closed;
    }
  }
}
