package dev.troupe.zookeeper.port;

import dev.troupe.raft.lane.EventLoops;
import dev.troupe.raft.lane.NodeLoop;
import dev.troupe.zookeeper.EventBacklog;
import dev.troupe.zookeeper.ZooKeeperMember;
import dev.troupe.zookeeper.ZooKeeperSettings;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A port at which a member speaks ZooKeeper's client protocol. */
public final class ZooKeeperPort implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperPort.class);

  /** After a node's death all its clients come at once. */
  private static final int BACKLOG = 4096;

  private static final long CLOSE_MILLIS = 5_000;
  private static final long WARNING_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Door door;
  private final Consumer<ChannelPipeline> between;
  private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  private final AtomicBoolean refusing = new AtomicBoolean();
  private final AtomicLong nextWarning = new AtomicLong(System.nanoTime());
  private final EventLoopGroup loops;
  private final boolean ownLoops;
  private final Channel listener;
  private final Future<?> stallChecks;
  private final int port;

  /**
   * Listens without TLS, and answers no four-letter word but "ruok".
   *
   * @param port 0 for any free one
   */
  public static ZooKeeperPort bind(ZooKeeperMember member, String host, int port)
      throws IOException {
    FourLetterWords ruok =
        (word, client) -> CompletableFuture.completedFuture(word.equals("ruok") ? "imok" : "");
    return bind(member, host, port, ruok, connection -> {});
  }

  /**
   * Listens.
   *
   * @param between adds something between a new socket and the protocol, such as TLS
   * @throws IllegalArgumentException for a host beyond loopback, unless the settings require
   *     authentication or name the allowed networks
   */
  public static ZooKeeperPort bind(
      ZooKeeperMember member,
      String host,
      int port,
      FourLetterWords words,
      Consumer<ChannelPipeline> between)
      throws IOException {
    ZooKeeperSettings settings = member.settings();
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new IOException("ZooKeeper's port cannot be opened: the host " + host + " is unknown");
    }
    if (!address.getAddress().isLoopbackAddress() && !settings.restrictsClients()) {
      throw new IllegalArgumentException(
          "ZooKeeper's port at "
              + host
              + " needs troupe.zookeeper.auth.required = on or troupe.zookeeper.allowed-networks");
    }
    long room = settings.maxBufferBytes();
    Door door =
        new Door(
            member.server(),
            settings,
            member::maxRequestBytes,
            words,
            new Budget(room),
            new Budget(room),
            new EventBacklog.Room(settings.maxWatchBytes()));
    return new ZooKeeperPort(door, member.loop(), between, address);
  }

  private ZooKeeperPort(
      Door door, NodeLoop server, Consumer<ChannelPipeline> between, InetSocketAddress address)
      throws IOException {
    this.door = door;
    this.between = between;
    // With few processors, threads that wake each other cost more than they gain.
    int threads = Math.min(4, Runtime.getRuntime().availableProcessors() / 2);
    this.ownLoops = threads > 1;
    this.loops = ownLoops ? newLoops(threads) : server.loop();
    ChannelFuture bound =
        new ServerBootstrap()
            .group(server.loop(), loops) // the own threads start with their first connections
            .channel(server.serverChannel())
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(new Admission())
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      endOwnLoops();
      throw new IOException(
          "ZooKeeper's port " + address + " cannot be opened: " + bound.cause().getMessage(),
          bound.cause());
    }
    this.listener = bound.channel();
    this.port = ((InetSocketAddress) listener.localAddress()).getPort();
    long look = door.settings().stallTimeout().toMillis() / 4;
    this.stallChecks =
        server.loop().scheduleWithFixedDelay(this::checkStalls, look, look, TimeUnit.MILLISECONDS);
    LOG.info("ZooKeeper protocol at {}:{}", address.getHostString(), port);
  }

  private static EventLoopGroup newLoops(int threads) {
    return EventLoops.create("troupe-zookeeper-port", threads, Epoll.isAvailable());
  }

  private final class Admission extends ChannelInitializer<Channel> {
    @Override
    protected void initChannel(Channel channel) {
      if (!isAllowed(channel)) {
        var unused = channel.close();
        return;
      }
      if (open.size() >= door.settings().maxConnections()) {
        if (!refusing.getAndSet(true)) {
          LOG.warn("refusing connections beyond troupe.zookeeper.max-connections");
        }
        var unused = channel.close();
        return;
      }
      refusing.set(false);
      open.add(channel);
      between.accept(channel.pipeline());
      channel.pipeline().addLast(new ClientSocket(door));
    }
  }

  private boolean isAllowed(Channel channel) {
    if (!(channel.remoteAddress() instanceof InetSocketAddress client
        && channel.localAddress() instanceof InetSocketAddress own)) {
      return false; // it is gone already
    }
    if (door.settings().allowedNetworks().admit(client.getAddress(), own.getAddress())) {
      return true;
    }
    long now = System.nanoTime();
    long due = nextWarning.get();
    if (now - due >= 0 && nextWarning.compareAndSet(due, now + WARNING_PAUSE_NANOS)) {
      LOG.warn(
          "refusing {}: it is not in troupe.zookeeper.allowed-networks", client.getHostString());
    }
    return false;
  }

  private void checkStalls() {
    long now = System.nanoTime();
    for (Channel channel : open) {
      ClientSocket socket = channel.pipeline().get(ClientSocket.class);
      if (socket != null) {
        channel.eventLoop().execute(() -> socket.checkStall(now));
      }
    }
  }

  /** The port that it listens at. */
  public int port() {
    return port;
  }

  /** Ends all connections. Their sessions stay, and their clients go to other members. */
  @Override
  public void close() {
    if (loops.isShuttingDown()) { // and closes all sockets itself
      return;
    }
    stallChecks.cancel(false);
    var unused = listener.close().awaitUninterruptibly(CLOSE_MILLIS);
    var unusedToo = open.close().awaitUninterruptibly(CLOSE_MILLIS);
    endOwnLoops();
  }

  private void endOwnLoops() {
    if (ownLoops) {
      var unused =
          loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(CLOSE_MILLIS);
    }
  }
}
