package dev.troupe.vmft.gateway;

import dev.troupe.vmft.protocol.GatewayInput;
import dev.troupe.vmft.protocol.Packet;
import dev.troupe.vmft.protocol.Packet.Kind;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client's connection to a gateway. Either side sees a clean end only after all of its bytes. */
@SuppressWarnings("FutureReturnValueIgnored") // a failure shows in the next read or write
final class NettySocket extends SimpleChannelInboundHandler<ByteBuf> implements Ports.Socket {
  private static final Logger LOG = LoggerFactory.getLogger(NettySocket.class);

  private final long number;
  private final SocketChannel channel;
  private final Executor loop;
  private final Duration linger;
  private final Consumer<GatewayInput> gateway;
  private ChannelFuture lastWrite;
  private boolean isClosing;
  private boolean isBroken;
  private boolean isHeld;
  private int uncredited;
  private int taken;

  NettySocket(
      long number,
      SocketChannel channel,
      Executor loop,
      Duration linger,
      Consumer<GatewayInput> gateway) {
    this.number = number;
    this.channel = channel;
    this.loop = loop;
    this.linger = linger;
    this.gateway = gateway;
    this.lastWrite = channel.newSucceededFuture();
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    gateway.accept(new Gateway.Accepted(number, this));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
    if (!isClosing) {
      uncredited += bytes.readableBytes();
      readIfSpace();
      tell(Packet.data(number, ByteBufUtil.getBytes(bytes)));
    }
  }

  /**
   * The kernel reports a reset only once, so after a failed write the end may not be a true one.
   */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      if (isBroken) {
        channel.close();
      } else {
        tell(Packet.of(Kind.FINISH, number));
      }
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    tell(Packet.of(Kind.CLOSE, number));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("A client's connection has failed", cause);
    channel.close();
  }

  private void tell(Packet packet) {
    gateway.accept(new Gateway.FromClient(packet));
  }

  private void readIfSpace() {
    channel.config().setAutoRead(isClosing || (!isHeld && uncredited < Packet.WINDOW));
  }

  @Override
  public void hold(boolean now) {
    loop.execute(
        () -> {
          isHeld = now;
          readIfSpace();
        });
  }

  @Override
  public void deliver(Packet packet) {
    loop.execute(packet.isReset() ? channel::close : () -> carryOut(packet));
  }

  private void carryOut(Packet packet) {
    switch (packet.kind()) {
      case DATA -> {
        lastWrite = channel.writeAndFlush(Unpooled.wrappedBuffer(packet.bytes()));
        lastWrite.addListener(done -> onWritten(done.isSuccess(), packet.bytes().length));
      }
      case CREDIT -> {
        uncredited -= packet.count();
        readIfSpace();
      }
      case FINISH -> lastWrite.addListener(done -> finish(done.isSuccess()));
      case CLOSE -> closeAfterOutput();
      case OPEN -> throw new IllegalArgumentException("guests open no connections");
    }
  }

  private void finish(boolean isAllWritten) {
    if (isAllWritten) {
      channel.shutdownOutput();
    }
  }

  private void closeAfterOutput() {
    isClosing = true;
    readIfSpace();
    lastWrite.addListener(done -> close(done.isSuccess()));
    if (!lastWrite.isDone()) {
      Future<?> limit =
          channel.eventLoop().schedule(this::giveUp, linger.toMillis(), TimeUnit.MILLISECONDS);
      channel.closeFuture().addListener(closed -> limit.cancel(false));
    }
  }

  private void close(boolean isAllWritten) {
    if (isAllWritten && channel.isOpen()) {
      channel.config().setSoLinger(-1);
    }
    channel.close();
  }

  private void giveUp() {
    LOG.warn(
        "The client {} is reset: it has not read a guest's last bytes within troupe.vm.gateway.linger",
        channel.remoteAddress());
    channel.close();
  }

  /** Lost bytes get credit too, since the guest counts them as on their way. */
  private void onWritten(boolean isSuccess, int bytes) {
    if (!isSuccess) {
      isBroken = true;
      tell(Packet.broken(number));
      if (channel.isInputShutdown()) {
        channel.close();
      }
    }
    taken += bytes;
    if (taken >= Packet.MIN_CREDIT) {
      tell(Packet.credit(number, taken));
      taken = 0;
    }
  }
}
