package dev.troupe.zookeeper.port;

import dev.troupe.zookeeper.EventBacklog;
import dev.troupe.zookeeper.Reply;
import dev.troupe.zookeeper.Response;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;
import java.util.List;

/**
 * One connection's replies on their way to its socket. A reply only points into the tree until the
 * socket has room, so a client that never reads holds few bytes.
 */
final class Outbound {
  private static final int BATCH_BYTES = 64 << 10;

  /** Waiting replies keep old versions of data in the heap. */
  private static final int BACKLOG_BYTES = 4 << 20;

  private final ArrayDeque<Reply> waiting = new ArrayDeque<>();
  private final Budget budget;
  private final EventBacklog events;
  private final Runnable answered;
  private final Runnable taken;
  private long waitingBytes;
  private long unsent;

  /**
   * Makes one.
   *
   * @param answered runs for each reply to a request, when it is written
   * @param taken runs when the socket has taken bytes
   */
  Outbound(Budget budget, EventBacklog events, Runnable answered, Runnable taken) {
    this.budget = budget;
    this.events = events;
    this.answered = answered;
    this.taken = taken;
  }

  /** False if too many watch events wait. */
  boolean add(List<Reply> replies) {
    for (Reply reply : replies) {
      waiting.add(reply);
      waitingBytes += reply.response().bytes();
      events.add(reply);
    }
    return !events.isTooLong();
  }

  /** Whether the client must take replies before it may ask for more. */
  boolean hasBacklog() {
    return waitingBytes > BACKLOG_BYTES;
  }

  boolean isEmpty() {
    return waiting.isEmpty() && unsent == 0;
  }

  /** Whether the socket has bytes that its client has not taken. */
  boolean awaitsClient() {
    return unsent > 0;
  }

  /** Writes the next batch, unless the last one is still under way or the port has no room. */
  void write(ChannelHandlerContext socket) {
    if (unsent > 0 || waiting.isEmpty() || !budget.allows(0, waiting.peek().response().bytes())) {
      return;
    }
    ByteBuf out = socket.alloc().ioBuffer();
    ReplyWriter writer = new ReplyWriter(out);
    do {
      Reply reply = waiting.remove();
      waitingBytes -= reply.response().bytes();
      events.remove(reply);
      writer.frame(reply);
      if (!(reply.response() instanceof Response.Event
          || reply.response() instanceof Response.Connected)) {
        answered.run();
      }
    } while (out.readableBytes() < BATCH_BYTES
        && !waiting.isEmpty()
        && budget.allows(out.readableBytes(), waiting.peek().response().bytes()));
    unsent = out.readableBytes();
    budget.add(unsent);
    var unused =
        socket
            .writeAndFlush(out)
            .addListener(
                done -> {
                  budget.add(-unsent);
                  unsent = 0;
                  taken.run();
                });
  }

  void clear() {
    waiting.clear();
    events.clear();
  }
}
