package dev.troupe.net;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a connection whose other side is gone without a word, which TCP by itself notices after a
 * quarter of an hour, or takes nothing. For that both sides give heartbeats while they have nothing
 * to say.
 */
final class LaneWatch extends IdleStateHandler {

  private static final Logger LOG = LoggerFactory.getLogger(LaneWatch.class);
  private static final int SIGNS = 3; // within the limit, at least

  /** Between two signs, at most: the other side may bear less silence than this one. */
  private static final long MAX_MILLIS = 1_000;

  private final long maxStalls;

  private Object head; // of what waits for the socket
  private long headProgress;
  private int stalls;

  /**
   * Watches one connection.
   *
   * @param limit without a heartbeat; it may take nothing for twice as long
   */
  LaneWatch(Duration limit) {
    super(limit.toMillis(), signMillis(limit), 0, TimeUnit.MILLISECONDS);
    maxStalls = 2 * limit.toMillis() / signMillis(limit);
  }

  private static long signMillis(Duration limit) {
    return Math.min(limit.toMillis() / SIGNS, MAX_MILLIS);
  }

  @Override
  protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
    ChannelOutboundBuffer waiting = context.channel().unsafe().outboundBuffer();
    if (event.state() == IdleState.READER_IDLE) {
      end(context, "nothing comes");
    } else if (waiting == null || waiting.isEmpty()) {
      stalls = 0;
      Outbound.write(context, Unpooled.copyInt(0));
    } else if (isStalled(waiting) && ++stalls >= maxStalls) {
      end(context, "nothing is taken");
    }
  }

  private boolean isStalled(ChannelOutboundBuffer waiting) {
    if (waiting.current() == head && waiting.currentProgress() == headProgress) {
      return true;
    }
    head = waiting.current();
    headProgress = waiting.currentProgress();
    stalls = 0;
    return false;
  }

  private static void end(ChannelHandlerContext context, String why) {
    LOG.warn("{} is closed: {} for too long", context.channel(), why);
    Outbound.close(context);
  }
}
