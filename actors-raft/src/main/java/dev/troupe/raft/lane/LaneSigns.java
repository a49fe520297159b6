package dev.troupe.raft.lane;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a lane on which nothing comes any more. For that both sides give signs of life, whatever
 * else they send: the caller with its hello, and each of them from the other's first one on.
 *
 * <p>A sign looks like a message to a receiver without a name.
 */
final class LaneSigns extends IdleStateHandler {

  private static final Logger LOG = LoggerFactory.getLogger(LaneSigns.class);
  private static final long EVERY_MILLIS = 250;
  private static final long LEAST_MILLIS = 4 * EVERY_MILLIS;

  private ScheduledFuture<?> clock; // null until the other side has given one

  /**
   * Watches one connection. To be the first to read, so that half a message is life, too.
   *
   * @param deadAfter without anything; a second at least
   */
  LaneSigns(Duration deadAfter) {
    super(Math.max(LEAST_MILLIS, deadAfter.toMillis()), 0, 0, TimeUnit.MILLISECONDS);
  }

  /** As a frame. */
  static ByteBuf ofLife(ByteBufAllocator alloc) {
    return alloc.buffer(Integer.BYTES + 1).writeInt(1).writeByte(0);
  }

  /** The other side has given one. */
  void heard(ChannelHandlerContext context) {
    if (clock == null) {
      clock =
          context
              .executor()
              .scheduleWithFixedDelay(
                  () -> context.writeAndFlush(ofLife(context.alloc())),
                  0,
                  EVERY_MILLIS,
                  TimeUnit.MILLISECONDS);
    }
  }

  @Override
  protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
    LOG.info("{} is closed: nothing comes from the other side any more", context.channel());
    context.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    if (clock != null) {
      clock.cancel(false);
    }
    super.channelInactive(context);
  }
}
