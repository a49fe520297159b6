package dev.troupe.net.port;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The threads that accept a port's sockets, and those that read and write them.
 *
 * @param own whether the latter end with the port
 * @param ownAcceptor whether the former do
 */
public record Loops(
    EventLoopGroup acceptor,
    EventLoopGroup group,
    Class<? extends ServerChannel> channel,
    boolean own,
    boolean ownAcceptor) {

  public Loops(
      EventLoopGroup acceptor,
      EventLoopGroup group,
      Class<? extends ServerChannel> channel,
      boolean own) {
    this(acceptor, group, channel, own, false);
  }

  /** Daemon threads that end with their port. */
  @SuppressWarnings("deprecation") // Netty 4.1, which Spring Boot 3 selects, has only this group.
  public static Loops nio(String name, int threads) {
    EventLoopGroup group = new NioEventLoopGroup(threads, new DefaultThreadFactory(name, true));
    return new Loops(group, group, NioServerSocketChannel.class, true);
  }

  /**
   * Accepts on a thread that serves no client, and ends with the port. Linux forgets the account of
   * a client 40 ms after it has closed its socket, so its check must not wait behind other work.
   */
  public Loops acceptingOn(EventLoopGroup thread) {
    var unused =
        group
            .terminationFuture()
            .addListener(
                ended -> {
                  var unusedToo = end(thread);
                });
    return new Loops(thread, group, channel, own, true);
  }

  /** Prepares a server, which hands each connection to {@code serve} before it reads from it. */
  public ServerBootstrap server(Consumer<Channel> serve) {
    return new ServerBootstrap()
        .group(acceptor, group)
        .channel(channel)
        .option(ChannelOption.SO_BACKLOG, 4096) // after a node's death all its clients come at once
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.SO_KEEPALIVE, true)
        .childHandler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel client) {
                serve.accept(client);
              }
            });
  }

  /** Ends the port's own threads. */
  public Future<?> end() {
    Future<?> accepting =
        ownAcceptor ? end(acceptor) : ImmediateEventExecutor.INSTANCE.newSucceededFuture(null);
    return own ? end(group) : accepting;
  }

  private static Future<?> end(EventLoopGroup threads) {
    return threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
