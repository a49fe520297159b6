package dev.troupe.raft.lane;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lane from this node to another one: looked for, connected, greeted, up; and looked for again
 * when it is lost. Its connection is only used for sending, and for {@link LaneSigns}; the other's
 * messages come by one of its own.
 */
final class LanePeer {

  private static final Logger LOG = LoggerFactory.getLogger(LanePeer.class);
  private static final long SEEK_AGAIN_NANOS = Duration.ofMillis(500).toNanos();

  /** The system repeats its call after a second, then two, four: it is given up before that. */
  private static final int CONNECT_MILLIS = 2_000;

  private static final int FLUSH_AFTER = 64; // messages, while more are being read

  private final NodeLoop node;
  private final LaneSettings settings;
  private final Executor blocking;
  private final String self;
  private final String peer;

  private volatile Channel up; // the greeted connection; null if there is none
  private volatile long soughtAt;
  private final AtomicBoolean resolving = new AtomicBoolean();

  // On the loop.
  private boolean connecting;
  private InetSocketAddress place; // where it was last; null if that is not known

  /**
   * A lane that is down.
   *
   * @param blocking where a host's name may be resolved, however long that takes
   */
  LanePeer(NodeLoop node, LaneSettings settings, Executor blocking, String self, String peer) {
    this.node = node;
    this.settings = settings;
    this.blocking = blocking;
    this.self = self;
    this.peer = peer;
    this.soughtAt = System.nanoTime() - 2 * SEEK_AGAIN_NANOS;
  }

  /** The connection, if it is up. */
  Channel channel() {
    return up;
  }

  /**
   * Tries once in a while where the node was last, as what carries questions may be cut off, too.
   *
   * @return whether to ask where the node listens; the caller then does
   */
  boolean seek() {
    long now = System.nanoTime();
    if (now - soughtAt < SEEK_AGAIN_NANOS) {
      return false;
    }
    soughtAt = now;
    node.loop().execute(this::connect);
    return true;
  }

  /** The node has said where it listens. */
  void isAt(String host, int port) {
    if (up == null && !resolving.getAndSet(true)) {
      blocking.execute(() -> resolve(host, port));
    }
  }

  private void resolve(String host, int port) {
    InetSocketAddress found = new InetSocketAddress(host, port);
    resolving.set(false);
    if (found.isUnresolved()) {
      LOG.debug("no direct connection from {} to {}: unknown host {}", self, peer, host);
    } else {
      node.loop().execute(() -> connect(found));
    }
  }

  private void connect(InetSocketAddress found) {
    place = found;
    connect();
  }

  private void connect() {
    if (connecting || up != null || place == null) {
      return;
    }
    connecting = true;
    InetSocketAddress to = place;
    new Bootstrap()
        .group(node.loop())
        .channel(node.channel())
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
        .option(
            ChannelOption.WRITE_BUFFER_WATER_MARK,
            new WriteBufferWaterMark(
                settings.own().maxWaitingBytes() / 2, settings.own().maxWaitingBytes()))
        .handler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                settings
                    .tls()
                    .ifPresent(tls -> tls.call(channel, to.getHostString(), to.getPort()));
                channel
                    .pipeline()
                    .addLast(new FlushConsolidationHandler(FLUSH_AFTER, true))
                    .addLast(LaneDoor.frames(settings.maxFrameBytes()))
                    .addLast(new Calling(to.getHostString()));
              }
            })
        .connect(to)
        .addListener(
            done -> {
              if (!done.isSuccess()) {
                connecting = false;
                LOG.debug(
                    "no direct connection from {} to {}: {}", self, peer, done.cause().toString());
              }
            });
  }

  /** Waits for the other's hello; after that only its signs of life come on this connection. */
  private final class Calling extends SimpleChannelInboundHandler<ByteBuf> {

    private final LaneSigns signs = new LaneSigns(settings.own().deadAfter());
    private final String host;
    private ScheduledFuture<?> limit;

    Calling(String host) {
      this.host = host;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      limit =
          context.executor().schedule(() -> context.close(), CONNECT_MILLIS, TimeUnit.MILLISECONDS);
      Channel channel = context.channel();
      if (!settings
          .accounts()
          .trusts(channel.localAddress(), channel.remoteAddress(), LaneSettings.PORT)) {
        place = null;
        context.close();
        return;
      }
      context.write(new LaneHello(self, peer).encode(context.alloc()));
      context.writeAndFlush(LaneSigns.ofLife(context.alloc()));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
      if (up == context.channel()) {
        signs.heard(context);
        return;
      }
      limit.cancel(false);
      Optional<Throwable> objection =
          settings.tls().flatMap(tls -> tls.objection(context.channel(), host));
      if (objection.isPresent()) {
        LOG.warn(
            "{} refuses the direct connection to {}: {}", self, peer, objection.get().toString());
        context.close();
        return;
      }
      boolean expected =
          up == null
              && LaneHello.decode(frame).filter(new LaneHello(peer, self)::equals).isPresent();
      if (!expected) {
        LOG.warn("{} is not where {} has looked for it", peer, self);
        place = null;
        context.close();
        return;
      }
      connecting = false;
      up = context.channel();
      context.pipeline().addFirst(signs);
      LOG.info(
          "direct connection from {} to {} at {}", self, peer, context.channel().remoteAddress());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      limit.cancel(false);
      connecting = false;
      if (up == context.channel()) {
        up = null;
        LOG.info("the direct connection from {} to {} has ended", self, peer);
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      LOG.debug("the direct connection from {} to {} fails", self, peer, cause);
      context.close();
    }
  }
}
