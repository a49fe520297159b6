package dev.troupe.net.port;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.ArrayList;
import java.util.List;

/** Delays a connection's answers and its close. */
final class HeldOutput extends ChannelOutboundHandlerAdapter {
  private final List<ChannelPromise> closes = new ArrayList<>();
  private ChannelHandlerContext socket;

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    socket = context;
  }

  @Override
  public void flush(ChannelHandlerContext context) {}

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise closed) {
    closes.add(closed);
  }

  void release() {
    if (!socket.isRemoved()) { // else the client has left
      socket.pipeline().remove(this);
    }
    socket.flush();
    for (ChannelPromise closed : closes) {
      var unused = socket.close(closed);
    }
  }
}
