package dev.troupe.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelOutboundInvoker;

/**
 * What is done to a connection without waiting for the outcome: if it fails, the connection ends.
 */
final class Outbound {

  private Outbound() {}

  static void write(ChannelOutboundInvoker connection, ByteBuf bytes) {
    var unused = connection.writeAndFlush(bytes);
  }

  static void close(ChannelOutboundInvoker connection) {
    var unused = connection.close();
  }
}
