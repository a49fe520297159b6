package dev.troupe.zookeeper.port;

import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.server.EventBacklog;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;
import java.util.List;

/**
 * One connection's replies on their way to its socket. A reply only points into the tree until the
 * socket has space, and is written a buffer at a time. So a connection holds few bytes, however
 * long its replies are.
 */
final class Outbound {
  /** Waiting replies keep old versions of data in the heap. */
  private static final int BACKLOG_BYTES = 4 << 20;

  private final ArrayDeque<Reply> waiting = new ArrayDeque<>();
  private final ReplyWriter writer;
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
  Outbound(
      ReplyWriter writer, Budget budget, EventBacklog events, Runnable answered, Runnable taken) {
    this.writer = writer;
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
    return waiting.isEmpty() && !writer.isWithinReply() && unsent == 0;
  }

  /** Whether the socket has bytes that its client has not taken. */
  boolean awaitsClient() {
    return unsent > 0;
  }

  /** Writes the next batch, unless the last one is still under way or the port has no space. */
  void write(ChannelHandlerContext socket) {
    if (unsent > 0 || !hasSpaceForMore(0)) {
      return;
    }
    ByteBuf out = socket.alloc().ioBuffer();
    do {
      writeNext(out);
    } while (out.readableBytes() < ReplyWriter.BUFFER_BYTES
        && hasSpaceForMore(out.readableBytes()));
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

  private boolean hasSpaceForMore(long own) {
    return writer.isWithinReply()
        ? budget.allows(own, ReplyWriter.BUFFER_BYTES)
        : !waiting.isEmpty() && budget.allows(own, waiting.peek().response().bytes());
  }

  private void writeNext(ByteBuf out) {
    boolean ofRequest = true; // no other reply is written in parts
    if (writer.isWithinReply()) {
      writer.resume(out);
    } else {
      Reply reply = waiting.remove();
      Response response = reply.response();
      waitingBytes -= response.bytes();
      events.remove(reply);
      writer.begin(reply, out);
      ofRequest = !(response instanceof Response.Event || response instanceof Response.Connected);
    }
    if (ofRequest && !writer.isWithinReply()) {
      answered.run();
    }
  }

  void clear() {
    waiting.clear();
    events.clear();
  }
}
