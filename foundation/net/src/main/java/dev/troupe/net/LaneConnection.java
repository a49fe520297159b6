package dev.troupe.net;

import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.tls.Complaints;
import dev.troupe.net.tls.TlsFailure;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection, of whichever side: both say who they are, the caller first, so that a stranger
 * hears nothing; then messages go both ways.
 */
final class LaneConnection extends FrameReader {

  private static final Logger LOG = LoggerFactory.getLogger(LaneConnection.class);

  /** Whoever comes back again and again is mentioned once in a while. */
  private static final Complaints COMPLAINTS = new Complaints();

  private final DataLane lane;
  private final LaneLink called; // null if the other side has called
  private LaneLink link; // null until the other side has said who it is
  private String sender; // as it has said
  private ScheduledFuture<?> limit;
  private String end = "the other side has closed it before a word";

  LaneConnection(DataLane lane, FrameBuffers buffers, LaneLink called) {
    super(buffers);
    this.lane = lane;
    this.called = called;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    long millis = lane.limits().connectWithin().toMillis();
    limit =
        context
            .executor()
            .schedule(
                () -> refuse(context, "it does not say who it is"), millis, TimeUnit.MILLISECONDS);
    if (called == null && !isAllowed(context.channel())) {
      refuse(context, "it is outside " + LaneLimits.PATH + ".allowed-networks");
    } else if (lane.isCrowded()) {
      refuse(context, "there are too many connections");
    } else if (lane.tls().isEmpty() && isOfAllowedAccount(context.channel())) {
      begin(context);
    } else if (lane.tls().isEmpty()) {
      end = "its account is not in " + AllowedAccounts.SETTING;
      end(context);
    }
  }

  private boolean isOfAllowedAccount(Channel channel) {
    AllowedAccounts accounts = lane.limits().accounts();
    return called == null
        ? accounts.admits(channel.localAddress(), channel.remoteAddress(), "data")
        : accounts.trusts(channel.localAddress(), channel.remoteAddress(), "data");
  }

  private boolean isAllowed(Channel caller) {
    return caller.remoteAddress() instanceof InetSocketAddress from
        && caller.localAddress() instanceof InetSocketAddress own
        && lane.limits().allowedNetworks().admit(from.getAddress(), own.getAddress());
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake) {
      if (handshake.isSuccess()) {
        begin(context);
      } else {
        if (called == null) {
          lane.audit()
              .handshakeFailed("data", context.channel().remoteAddress(), handshake.cause());
        }
        refuse(context, TlsFailure.text(handshake.cause()));
      }
    }
  }

  private void begin(ChannelHandlerContext context) {
    if (called != null) {
      Outbound.write(context, lane.hello().encode(context.alloc()));
    }
  }

  @Override
  int maxBytes() {
    return link == null ? LaneHello.MAX_BYTES : lane.limits().maxMessageBytes();
  }

  @Override
  void onBadLength(ChannelHandlerContext context, long bytes) {
    refuse(
        context,
        link == null ? "it speaks another language" : "it announces " + bytes + " bytes at once");
  }

  @Override
  void onFrame(ChannelHandlerContext context, ByteBuf frame) {
    if (link == null) {
      greet(context, frame);
    } else {
      lane.receive(sender, frame);
    }
  }

  private void greet(ChannelHandlerContext context, ByteBuf frame) {
    Optional<LanePeer> peer = Optional.ofNullable(called).map(LaneLink::peer);
    Optional<Throwable> objection =
        lane.tls().flatMap(tls -> tls.objection(context.channel(), peer));
    if (objection.isPresent()) {
      refuse(context, objection.get().toString());
      return;
    }
    LaneHello hello = LaneHello.decode(frame).orElse(null);
    if (hello == null) {
      refuse(context, "it speaks another language");
      return;
    }
    sender = hello.peer().node();
    if (called == null) {
      welcome(context, hello);
    } else if (called.expects(hello.peer())) {
      called.up(context.channel(), hello.run());
      called.tried(null);
      know(context, called);
    } else {
      refuse(context, "it is " + hello.peer());
    }
  }

  private void welcome(ChannelHandlerContext context, LaneHello hello) {
    // Before anything else that the link sends.
    Outbound.write(context, lane.hello().encode(context.alloc()));
    LaneLink caller = lane.welcome(hello, context.channel());
    if (caller == null) {
      refuse(context, "there are too many others");
    } else {
      know(context, caller);
    }
  }

  private void know(ChannelHandlerContext context, LaneLink other) {
    link = other;
    limit.cancel(false);
    context.pipeline().addBefore(context.name(), null, new LaneWatch(lane.limits().silentAfter()));
  }

  private void refuse(ChannelHandlerContext context, String why) {
    if (isEnded()) {
      return;
    }
    end = why;
    // Otherwise the link says why it is not reached.
    if ((called == null || link != null) && COMPLAINTS.may(why)) {
      LOG.warn("{} closes {}: {}", lane.name(), context.channel().remoteAddress(), why);
    }
    end(context);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    limit.cancel(false);
    if (link != null) {
      link.down(context.channel());
    } else if (called != null) {
      called.tried(new IOException(end));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (link == null) {
      refuse(context, TlsFailure.text(cause));
    } else { // its link says that it has ended
      LOG.debug("{} and {}", lane.name(), context.channel().remoteAddress(), cause);
      end(context);
    }
  }
}
