package dev.troupe.craq.memcached;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.craq.Craq;
import dev.troupe.craq.CraqCounters;
import dev.troupe.craq.CraqNode;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientPortTls;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/** A port that speaks memcached's text and binary protocols; a client's first byte chooses. */
public final class MemcachedPort implements AutoCloseable {
  /** After a node's death all its clients come at once. */
  private static final int BACKLOG = 4096;

  private static final long CLOSE_MILLIS = 5_000;

  private final EventLoopGroup loops;
  private final Stats stats;
  private final Buffers buffers;
  private final int port;

  /**
   * Starts the system's {@link CraqNode} if need be, and listens as {@code troupe.craq.memcached}
   * says. The port closes with the system, or earlier by {@link #close}.
   *
   * @param port 0 for any free one
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static MemcachedPort bind(ClassicActorSystemProvider system, int port) throws IOException {
    MemcachedSettings settings = MemcachedSettings.of(system.classicSystem().settings().config());
    CraqNode node = CraqNode.get(system);
    MemcachedPort bound = new MemcachedPort(node.client(), node::counters, settings, port);
    ClusterNode.get(system).atStop(bound);
    return bound;
  }

  MemcachedPort(Craq craq, Supplier<CraqCounters> counters, MemcachedSettings settings, int port)
      throws IOException {
    Optional<ClientPortTls> tls = tls(settings);
    // Its own threads, because a read may wait for the disk.
    int threads = Math.max(1, Math.min(8, Runtime.getRuntime().availableProcessors() / 2));
    stats = new Stats(settings, threads, counters);
    buffers = new Buffers(settings, stats);
    loops =
        new MultiThreadIoEventLoopGroup(
            threads, new DefaultThreadFactory("troupe-memcached", true), NioIoHandler.newFactory());
    InetSocketAddress address = new InetSocketAddress(settings.host(), port);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    tls.ifPresent(it -> channel.pipeline().addLast(demandingCertificate(it)));
                    channel.pipeline().addLast(new Connection(craq, stats, buffers));
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close();
      IOException failure =
          new BindException(
              "cannot open the memcached port " + address + ": " + bound.cause().getMessage());
      failure.initCause(bound.cause());
      throw failure;
    }
    this.port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
  }

  private static Optional<ClientPortTls> tls(MemcachedSettings settings) throws IOException {
    if (settings.tls().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          ClientPortTls.askingForCertificates("memcached", settings.tls().get(), true));
    } catch (BadTlsFile e) {
      throw new IOException("troupe.craq.memcached: " + e.getMessage(), e);
    }
  }

  private static SslHandler demandingCertificate(ClientPortTls tls) {
    SSLEngine engine = tls.engine();
    engine.setNeedClientAuth(true);
    // Signing takes a millisecond or more, for which other connections would wait.
    return new SslHandler(engine, ForkJoinPool.commonPool());
  }

  /** The port that it listens at. */
  public int port() {
    return port;
  }

  /** How many clients are connected. */
  public long connections() {
    return stats.get(Stats.Count.CURR_CONNECTIONS);
  }

  /** The memory that their requests and answers take. */
  public long bufferedBytes() {
    return buffers.bytes();
  }

  /** Ends all connections. */
  @Override
  public void close() {
    var unused =
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(CLOSE_MILLIS);
  }
}
