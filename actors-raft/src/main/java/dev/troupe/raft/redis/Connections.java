package dev.troupe.raft.redis;

import dev.troupe.raft.kv.Resp;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.group.ChannelGroup;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets up each new connection, or refuses it if there are too many. */
final class Connections extends ChannelInitializer<Channel> {

  private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

  private final Front front;
  private final ChannelGroup open;
  private final Consumer<ChannelPipeline> between;
  private final boolean atSlotsPort;

  Connections(
      Front front, ChannelGroup open, Consumer<ChannelPipeline> between, boolean atSlotsPort) {
    this.atSlotsPort = atSlotsPort;
    this.front = front;
    this.open = open;
    this.between = between;
  }

  @Override
  protected void initChannel(Channel channel) {
    if (front.connections.incrementAndGet() > front.settings.maxConnections()) {
      front.connections.decrementAndGet();
      front.stats.refused.increment();
      channel.pipeline().addLast(new Refusal());
      return;
    }
    front.stats.accepted.increment();
    channel.closeFuture().addListener(closed -> front.connections.decrementAndGet());
    between.accept(channel.pipeline());
    channel.pipeline().addLast(new RedisConnection(front, atSlotsPort));
    open.add(channel);
  }

  /** Says why, and closes. */
  private static final class Refusal extends ChannelInboundHandlerAdapter {

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
      LOG.warn(
          "Refusing Redis client {}: troupe.redis.max-connections are open",
          Addresses.text(ctx.channel().remoteAddress()));
      ctx.channel().config().setAutoRead(false);
      ctx.writeAndFlush(Unpooled.wrappedBuffer(Resp.error("ERR max number of clients reached")))
          .addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      ctx.close();
    }
  }
}
