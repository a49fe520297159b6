package dev.troupe.aurora.port;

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
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLException;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listening socket with its threads, which keeps its connections within their number. */
@InternalApi
public final class Listener implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

  /** After a node's death all its clients come at once. */
  private static final int BACKLOG = 4096;

  /** Connections beyond the limit that stay long enough to be told so, or to cancel a statement. */
  private static final int SPARE = 64;

  private static final long CLOSE_MILLIS = 1_500;

  private final AtomicInteger admitted = new AtomicInteger();
  private final AtomicInteger spare = new AtomicInteger();
  private final EventLoopGroup loops;
  private final int port;

  /**
   * Listens.
   *
   * @param serve gets each new connection, and whether it is within the limit
   */
  public Listener(String name, PortSettings settings, int port, BiConsumer<Channel, Boolean> serve)
      throws IOException {
    int threads = Math.max(1, Math.min(8, Runtime.getRuntime().availableProcessors() / 2));
    loops =
        new MultiThreadIoEventLoopGroup(
            threads, new DefaultThreadFactory("troupe-" + name, true), NioIoHandler.newFactory());
    InetSocketAddress address = new InetSocketAddress(settings.host(), port);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    if (count(channel, admitted, settings.maxConnections())) {
                      serve.accept(channel, true);
                    } else if (count(channel, spare, SPARE)) {
                      serve.accept(channel, false);
                    } else {
                      var unused = channel.close();
                    }
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close();
      IOException failure =
          new BindException(
              "cannot open the " + name + " port " + address + ": " + bound.cause().getMessage());
      failure.initCause(bound.cause());
      throw failure;
    }
    this.port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
  }

  private static boolean count(Channel channel, AtomicInteger count, int most) {
    if (count.getAndUpdate(now -> Math.min(now + 1, most)) == most) {
      return false;
    }
    var unused = channel.closeFuture().addListener(closed -> count.decrementAndGet());
    return true;
  }

  /** Reads the certificate and its key, if the settings name them. */
  public static Optional<ClientPortTls> tls(String name, PortSettings settings) throws IOException {
    if (settings.tls().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new ClientPortTls(name, settings.tls().get(), true));
    } catch (BadTlsFile e) {
      throw new IOException(PortSettings.SECTION + ": " + e.getMessage(), e);
    }
  }

  /** Ends a connection. What a client can cause at will stays out of the log. */
  public static void broken(Channel channel, Throwable failure) {
    if (!(failure instanceof IOException) && !(failure.getCause() instanceof SSLException)) {
      LOG.warn("closing {}", channel.remoteAddress(), failure);
    }
    var unused = channel.close();
  }

  public int port() {
    return port;
  }

  public int connections() {
    return admitted.get();
  }

  @Override
  public void close() {
    var unused =
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(CLOSE_MILLIS);
  }
}
