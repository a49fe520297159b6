package dev.troupe.raft.redis;

import com.typesafe.config.Config;
import dev.troupe.net.IpNetworks;
import dev.troupe.net.port.ClientPort;
import dev.troupe.net.port.Loops;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.users.Users;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.lane.EventLoops;
import dev.troupe.raft.lane.NodeLoop;
import dev.troupe.raft.redis.RedisConnection.Port;
import dev.troupe.raft.redis.feed.Census;
import dev.troupe.raft.redis.sentinel.Peers;
import dev.troupe.raft.redis.sentinel.Sentinel;
import dev.troupe.raft.version.ClusterVersion;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;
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
    CompletionStage<Integer> openSlotsPort(int port);

    /** Like {@link #openSlotsPort}, for clients of Redis Sentinel. */
    @InternalApi
    CompletionStage<Integer> openSentinelPort(int port, String masterName, Peers peers);

    /** The Sentinel port; 0 if there is none. */
    @InternalApi
    int sentinelPort();

    /** See {@link Sentinel#expectClients}. */
    @InternalApi
    void expectClientsOfSentinel();

    /** Lets PUBSUB count the subscribers at other nodes, too. */
    @InternalApi
    void countWith(Census others);

    /** This node's answer to a question of the {@link Census}. */
    @InternalApi
    Map<String, Long> countSubscribers(List<String> question);

    /** How many clients are connected. */
    int connections();

    /**
     * Stops listening and reading, and closes each connection when its commands are answered, at
     * the latest after the grace.
     */
    CompletionStage<Void> close(Duration grace);
  }

  private static final Logger LOG = LoggerFactory.getLogger(RedisServer.class);

  private RedisServer() {}

  /**
   * Starts to listen.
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
    Front front = new Front(group, settings, limits, usage, status, removed);
    front.awaitLoading();
    front.maxEntryBytes = RaftSettings.of(system.settings().config()).maxCommandBytes();
    front.clusterVersion = ClusterVersion.get(system)::current;
    Supplier<Loops> loops =
        () -> settings.onMembersThread() ? NodeLoop.of(system).loops() : ownLoops(settings);
    return bind(front, system.settings().config(), Users.get(system), loops, between);
  }

  /**
   * The same, for callers that name a revision.
   *
   * @param revision is not asked, as the cluster version tells which {@link KvCommand#REVISION} all
   *     members have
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
    return bind(system, group, settings, limits, usage, status, removed, between);
  }

  static Loops ownLoops(RedisSettings settings) {
    boolean epoll = settings.nativeTransport() && Epoll.isAvailable();
    return EventLoops.create("troupe-redis", Math.max(1, settings.eventLoopThreads()), epoll);
  }

  /** The same on any loops. */
  static CompletionStage<Bound> bind(
      Front front,
      Config config,
      Users users,
      Supplier<Loops> threads,
      Consumer<ChannelPipeline> between) {
    try {
      RedisSettings settings = front.settings.protectedBy(config);
      if (settings.maxOutputBytes() < front.limits.maxReplyBytes()) {
        throw new RedisSettings.InvalidSetting(
            "troupe.redis.max-output-bytes",
            "must not be less than troupe.kv.max-reply-bytes = " + front.limits.maxReplyBytes());
      }
      PortAccess access =
          PortAccess.of(config, "troupe.redis")
              .with(settings.host(), IpNetworks.NONE, settings.maxConnections());
      var secured = access.openTls("Redis").map(between::andThen).orElse(between);
      Loops serving = threads.get();
      boolean epoll = serving.channel() == EpollServerSocketChannel.class;
      Loops loops = serving.acceptingOn(EventLoops.create("troupe-accept-redis", 1, epoll).group());
      front.users = users;
      front.sockets = new ClientPort("Redis", access, users, loops);
      return new Listening(front, loops, secured).open();
    } catch (RedisSettings.InvalidSetting | BadTlsFile e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private record Listening(Front front, Loops loops, Consumer<ChannelPipeline> between)
      implements Bound {

    CompletionStage<Bound> open() {
      CompletableFuture<Bound> bound = new CompletableFuture<>();
      ChannelFuture binding = listen(front.settings.port(), Port.REDIS);
      binding.addListener(
          done -> {
            if (done.isSuccess()) {
              opened(binding.channel());
              bound.complete(this);
            } else {
              loops.end().addListener(ended -> bound.completeExceptionally(done.cause()));
            }
          });
      return bound;
    }

    private void opened(Channel server) {
      front.port = number(server);
      var sampling =
          server
              .eventLoop()
              .scheduleWithFixedDelay(() -> front.stats.sample(), 1, 1, TimeUnit.SECONDS);
      server.closeFuture().addListener(done -> sampling.cancel(false));
      LOG.info("Redis protocol at {}", Addresses.text(server.localAddress()));
    }

    private ChannelFuture listen(int port, Port kind) {
      return front.sockets.listen(
          port,
          this::setOptions,
          (client, admitted) -> {
            boolean hasLogin = !front.settings.password().isEmpty() || front.users.areRequired();
            Optional<String> refusal = ClientPort.refusal(client, "Redis", hasLogin);
            if (refusal.isPresent()) {
              ClientPort.refuse(client, "-DENIED " + refusal.get() + "\r\n");
            } else if (kind == Port.SENTINEL
                && (front.sentinel == null || front.sentinel.isWithoutMaster())) {
              var unused = client.close();
            } else if (admitted) {
              front.stats.accepted.increment();
              between.accept(client.pipeline());
              client.pipeline().addLast(new RedisConnection(front, kind));
            } else {
              front.stats.refused.increment();
              ClientPort.refuse(client, "-ERR max number of clients reached\r\n");
            }
          });
    }

    private void setOptions(ServerBootstrap server) {
      int high = front.settings.outputHighWater();
      DeadClients.probe(server, loops);
      server.childOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
      server.childOption(
          ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(high / 2, high));
    }

    @Override
    public int port() {
      return front.port;
    }

    @Override
    public CompletionStage<Integer> openSlotsPort(int port) {
      return openFurther(
          port,
          Port.SLOTS,
          server -> {
            front.slotsPort = number(server);
            LOG.info("Redis Cluster protocol at {}", Addresses.text(server.localAddress()));
          });
    }

    @Override
    public CompletionStage<Integer> openSentinelPort(int port, String masterName, Peers peers) {
      return openFurther(
          port,
          Port.SENTINEL,
          server -> {
            Sentinel sentinel =
                new Sentinel(
                    masterName,
                    front.settings.requestTimeout(),
                    peers,
                    new EventLoopOfHub(server.eventLoop()),
                    this::closeClients);
            front.sentinelPort = number(server);
            front.sentinel = sentinel;
            sentinel.start();
            var unused = server.closeFuture().addListener(closed -> sentinel.stop());
            LOG.info("Redis Sentinel protocol at {}", Addresses.text(server.localAddress()));
          });
    }

    @Override
    public int sentinelPort() {
      return front.sentinelPort;
    }

    @Override
    public void expectClientsOfSentinel() {
      Optional.ofNullable(front.sentinel).ifPresent(Sentinel::expectClients);
    }

    /** One by one, since a group that has closed some of its channels takes no new ones. */
    private void closeClients(boolean atSentinelPort) {
      Port kind = atSentinelPort ? Port.SENTINEL : Port.REDIS;
      for (Channel channel : front.sockets.channels()) {
        // On its own loop, where a connection that was just accepted is set up first.
        channel
            .eventLoop()
            .execute(
                () -> {
                  RedisConnection connection = channel.pipeline().get(RedisConnection.class);
                  if (connection != null && connection.port() == kind) {
                    connection.shutDown();
                  }
                });
      }
    }

    private static int number(Channel server) {
      return ((InetSocketAddress) server.localAddress()).getPort();
    }

    private CompletionStage<Integer> openFurther(int port, Port kind, Consumer<Channel> opened) {
      ChannelFuture binding = listen(port, kind);
      CompletableFuture<Integer> bound = new CompletableFuture<>();
      binding.addListener(
          done -> {
            if (done.isSuccess()) {
              opened.accept(binding.channel());
              bound.complete(number(binding.channel()));
            } else {
              bound.completeExceptionally(done.cause());
            }
          });
      return bound;
    }

    @Override
    public void countWith(Census others) {
      front.census = others;
    }

    @Override
    public Map<String, Long> countSubscribers(List<String> question) {
      return front.countSubscribers(question);
    }

    @Override
    public int connections() {
      return front.sockets.connections();
    }

    private static void shutDown(Channel channel) {
      RedisConnection connection = channel.pipeline().get(RedisConnection.class);
      if (connection != null) { // else it listens, or is being closed already
        connection.shutDown();
      }
    }

    @Override
    public CompletionStage<Void> close(Duration grace) {
      CompletableFuture<Void> closed = new CompletableFuture<>();
      ChannelGroup open = front.sockets.channels();
      open.close(channel -> channel instanceof ServerChannel);
      open.forEach(Listening::shutDown);
      GlobalEventExecutor.INSTANCE.schedule(
          () -> open.close(), grace.toMillis(), TimeUnit.MILLISECONDS);
      open.newCloseFuture()
          .addListener(done -> loops.end().addListener(ended -> closed.complete(null)));
      return closed;
    }
  }
}
