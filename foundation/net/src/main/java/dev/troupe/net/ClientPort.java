package dev.troupe.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/** A listening socket for outside clients, with threads of its own. */
@InternalApi
public final class ClientPort implements AutoCloseable {
  /** How many threads each port has. */
  public static final int THREADS =
      Math.max(1, Math.min(8, Runtime.getRuntime().availableProcessors() / 2));

  /** After a node's death all its clients come at once. */
  private static final int BACKLOG = 4096;

  private static final long CLOSE_MILLIS = 5_000;

  private final EventLoopGroup loops;
  private final int port;

  /** Listens, and hands each new connection to {@code serve} before anything is read from it. */
  public ClientPort(String name, InetSocketAddress address, Consumer<Channel> serve)
      throws IOException {
    loops = NioLoops.create("troupe-" + name, THREADS);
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
                    serve.accept(channel);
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
    port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
  }

  /** The port that it listens at. */
  public int port() {
    return port;
  }

  /** Ends all connections. */
  @Override
  public void close() {
    var unused =
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(CLOSE_MILLIS);
  }
}
