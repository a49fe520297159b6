package dev.troupe.net;

import dev.troupe.net.port.Loops;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The sockets of a lane, and the threads that read and write them. */
final class LaneSockets {

  private static final int FLUSH_AFTER = 64; // messages, while more are being read
  private static final int END_SECONDS = 5;

  /** The system repeats its call after a second, then two, four: it is given up before that. */
  private static final long MAX_CONNECT_MILLIS = 2_000;

  private final LaneLimits limits;
  private final Optional<ConnectionTls> tls;
  private final Function<LaneLink, LaneConnection> connections;
  private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final Loops loops;
  private final Class<? extends Channel> socket;
  private volatile Channel listening; // null if nothing does

  /**
   * Opens no socket yet.
   *
   * @param connections what handles a connection; given the link that calls, or null if another
   *     process does
   */
  LaneSockets(
      LaneLimits limits,
      Optional<ConnectionTls> tls,
      Loops loops,
      Class<? extends Channel> socket,
      Function<LaneLink, LaneConnection> connections) {
    this.limits = limits;
    this.tls = tls;
    this.connections = connections;
    this.loops = loops;
    this.socket = socket;
  }

  /**
   * Binds a port; connections are taken after {@link #accept}.
   *
   * @throws IllegalStateException if the port is taken
   */
  int bind(LaneSettings.Listen at) {
    ChannelFuture bound =
        loops
            .server(peer -> peer.pipeline().addLast(pipeline(null)))
            .option(ChannelOption.AUTO_READ, false)
            .bind(at.bindHost(), at.port())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close();
      throw new IllegalStateException(
          "cannot listen at %s:%s: %s"
              .formatted(at.bindHost(), at.port(), bound.cause().getMessage()),
          bound.cause());
    }
    listening = bound.channel();
    return ((InetSocketAddress) listening.localAddress()).getPort();
  }

  void accept() {
    if (listening != null) {
      listening.config().setAutoRead(true);
    }
  }

  /** Calls another process. The name of the host is looked up, which may take its time. */
  void connect(LaneLink link) {
    new Bootstrap()
        .group(loops.group())
        .channel(socket)
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectMillis())
        .handler(pipeline(link))
        .connect(new InetSocketAddress(link.peer().host(), link.peer().port()))
        .addListener(
            done -> {
              if (!done.isSuccess()) {
                link.tried(done.cause());
              }
            });
  }

  private int connectMillis() {
    return (int) Math.min(MAX_CONNECT_MILLIS, limits.connectWithin().toMillis());
  }

  private ChannelInitializer<Channel> pipeline(LaneLink calling) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        open.add(channel);
        ChannelPipeline pipeline = channel.pipeline();
        LaneConnection connection = connections.apply(calling);
        if (tls.isEmpty()) {
          if (channel instanceof NioSocketChannel) {
            channel.config().setRecvByteBufAllocator(connection.readingInPlace());
          }
        } else if (calling != null) {
          pipeline.addLast(tls.get().calling(calling.peer(), channel.alloc()));
        } else {
          InetSocketAddress caller = (InetSocketAddress) channel.remoteAddress();
          pipeline.addLast(tls.get().answering(caller.getAddress(), channel.alloc()));
        }
        pipeline.addLast(new FlushConsolidationHandler(FLUSH_AFTER, true));
        pipeline.addLast(connection);
      }
    };
  }

  /** Connections that are open. */
  int connected() {
    return open.size();
  }

  /** Ends all, and waits a moment for it. */
  void close() {
    if (listening != null) {
      listening.close().awaitUninterruptibly(END_SECONDS, TimeUnit.SECONDS);
    }
    open.close().awaitUninterruptibly(END_SECONDS, TimeUnit.SECONDS);
    loops.end().awaitUninterruptibly(END_SECONDS, TimeUnit.SECONDS);
  }
}
