package dev.troupe.raft.lane;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.LinkConditions;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where other nodes' lanes come in. A connection that does not begin with a {@link LaneHello} for
 * this node, soon, is closed with a line in the log, and so is one that sends what cannot be read.
 * {@link LaneSigns} close those of nodes that vanished.
 */
final class LaneDoor {

  private static final Logger LOG = LoggerFactory.getLogger(LaneDoor.class);
  private static final int MOST_CONNECTIONS = 1024;
  private static final int HELLO_SECONDS = 5;

  private final String self;
  private final KryoCodec codec;
  private final LaneSettings settings;
  private final Optional<LinkConditions> conditions;
  private final Map<String, ActorRef<Object>> receivers = new ConcurrentHashMap<>();
  private final ChannelGroup open;
  private final Channel listening;

  /**
   * Listens.
   *
   * @param self this node's address
   * @param conditions of a test, which may lose or delay what comes in
   */
  LaneDoor(
      NodeLoop node,
      KryoCodec codec,
      LaneSettings settings,
      String self,
      Optional<LinkConditions> conditions) {
    this.conditions = conditions;
    this.self = self;
    this.codec = codec;
    this.settings = settings;
    this.open = new DefaultChannelGroup(node.loop());
    this.listening =
        node.loops()
            .server(this::welcome)
            .bind(settings.bindHost(), settings.own().port())
            .syncUninterruptibly()
            .channel();
  }

  int port() {
    return ((InetSocketAddress) listening.localAddress()).getPort();
  }

  /** Messages for this name go there from now on. */
  void register(String name, ActorRef<Object> receiver) {
    receivers.put(name, receiver);
  }

  void close() {
    listening.close();
    open.close();
  }

  private void welcome(Channel channel) {
    if (open.size() >= MOST_CONNECTIONS) {
      LOG.warn("{} takes no more direct connections than {}", self, MOST_CONNECTIONS);
      channel.close();
      return;
    }
    if (!settings
        .accounts()
        .admits(channel.localAddress(), channel.remoteAddress(), LaneSettings.PORT)) {
      channel.close();
      return;
    }
    open.add(channel);
    int port = ((InetSocketAddress) channel.localAddress()).getPort();
    settings.tls().ifPresent(tls -> tls.answer(channel, settings.bindHost(), port));
    channel.pipeline().addLast(frames(settings.maxFrameBytes())).addLast(new Incoming());
  }

  static LengthFieldBasedFrameDecoder frames(int maxBytes) {
    return new LengthFieldBasedFrameDecoder(maxBytes, 0, Integer.BYTES, 0, Integer.BYTES);
  }

  private final class Incoming extends SimpleChannelInboundHandler<ByteBuf> {

    private LaneSigns signs; // null until it has said who it is
    private ScheduledFuture<?> limit;
    private String caller;
    private boolean refused;

    @Override
    public void channelActive(ChannelHandlerContext context) {
      limit =
          context
              .executor()
              .schedule(
                  () -> refuse(context, "it has not said who it is"),
                  HELLO_SECONDS,
                  TimeUnit.SECONDS);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      limit.cancel(false);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
      if (refused) {
        return; // it was read together with what was refused
      }
      if (signs == null) {
        greet(context, frame);
      } else {
        deliver(context, frame);
      }
    }

    private void greet(ChannelHandlerContext context, ByteBuf frame) {
      limit.cancel(false);
      Optional<Throwable> objection =
          settings.tls().flatMap(tls -> tls.objection(context.channel(), settings.bindHost()));
      if (objection.isPresent()) {
        refuse(context, objection.get().toString());
        return;
      }
      LaneHello hello = LaneHello.decode(frame).orElse(null);
      if (hello == null || !hello.to().equals(self)) {
        refuse(
            context, hello == null ? "it speaks another language" : "it looks for " + hello.to());
        return;
      }
      caller = hello.from();
      signs = new LaneSigns(settings.own().deadAfter());
      context.pipeline().addFirst(signs);
      context.writeAndFlush(hello.answer().encode(context.alloc()));
    }

    private void deliver(ChannelHandlerContext context, ByteBuf frame) {
      int length = frame.readUnsignedByte();
      if (length == 0) {
        signs.heard(context);
        return;
      }
      String name = frame.readCharSequence(length, StandardCharsets.US_ASCII).toString();
      ActorRef<Object> receiver = receivers.get(name);
      if (receiver == null) {
        return; // it is not started yet, and whoever sent it tries again
      }
      Object message = codec.read(frame.nioBuffer());
      if (conditions.isPresent()) {
        conditions.get().receive(caller, () -> receiver.tell(message));
      } else {
        receiver.tell(message);
      }
    }

    private void refuse(ChannelHandlerContext context, String why) {
      if (!refused) {
        LOG.warn(
            "{} closes a direct connection from {}: {}",
            self,
            context.channel().remoteAddress(),
            why);
      }
      refused = true;
      context.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      refuse(context, cause.toString());
    }
  }
}
