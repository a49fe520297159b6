package dev.troupe.craq.memcached;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.craq.CraqNode;
import dev.troupe.craq.MetaCraq;
import dev.troupe.craq.memcached.Request.Access;
import dev.troupe.net.port.BufferBudget;
import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.port.ClientPort;
import dev.troupe.net.users.Users;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one client's requests, each when those that it must follow have ended, and answers in their
 * order. While it waits, or the client takes no answers, the socket is not read.
 */
final class Connection extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

  /** Enough for pipelined writes to share their syncs. */
  static final int MAX_RUNNING = 128;

  private static final int MAX_RUNNING_BYTES = 1 << 20;

  private static final int WRITE_BYTES = 32 << 10;

  private final MetaCraq craq;
  private final Users users;
  private final MemcachedSettings settings;
  private final Stats stats;
  private final Buffers buffers;
  private final Deque<Running<?>> running = new ArrayDeque<>();
  private Channel channel;
  private Admission admission;
  private BufferBudget.Share share;
  private ClientLogin login;
  private Protocol protocol;
  private ByteBuf in = Unpooled.EMPTY_BUFFER;
  private ByteBuf out;

  /** Parsed, and waiting for an earlier request. */
  private Request<?> next;

  private long runningBytes;
  private long unsentBytes;
  private boolean inputEnded;

  /** No further request begins. */
  private boolean ending;

  private boolean advancing;
  private boolean advanceAgain;

  Connection(MetaCraq craq, Users users, MemcachedSettings settings, Stats stats, Buffers buffers) {
    this.settings = settings;
    this.craq = craq;
    this.users = users;
    this.stats = stats;
    this.buffers = buffers;
  }

  private Object peer() {
    return channel.remoteAddress();
  }

  /** Ends it from any thread, and drops the requests that have not begun. */
  private void abort() {
    channel
        .eventLoop()
        .execute(
            () -> {
              ending = true;
              close();
              advance();
            });
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    channel = context.channel();
    share = buffers.all().open(peer(), this::abort);
    stats.add(Stats.Count.CURR_CONNECTIONS, 1);
    stats.add(Stats.Count.TOTAL_CONNECTIONS, 1);
    var unused =
        channel.closeFuture().addListener(end -> stats.add(Stats.Count.CURR_CONNECTIONS, -1));
    login = new ClientLogin(users, CraqNode.ROLE, Optional.empty(), channel);
    if (settings.demandsCertificates()) { // no byte arrives without one
      login.byOwnSecret();
    }
    admission =
        new Admission(
            buffers.values(),
            settings.node().callTimeout(),
            channel.eventLoop(),
            this::advance,
            this::onStalled);
  }

  private void onStalled() {
    LOG.warn("closing {}: its value does not arrive, and other clients wait for room", peer());
    abort();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    stats.add(Stats.Count.BYTES_READ, bytes.readableBytes());
    in = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), in, bytes);
    advance();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    advance();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      inputEnded = true;
      advance();
    }
  }

  /** What has arrived still runs: a client may send writes with noreply and leave at once. */
  @Override
  public void channelInactive(ChannelHandlerContext context) {
    inputEnded = true;
    advance();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    ClientPort.broken(channel, failure);
  }

  /** Writing calls back into this handler, so a nested call only asks for another pass. */
  private void advance() {
    advanceAgain = true;
    if (advancing) {
      return;
    }
    advancing = true;
    try {
      while (advanceAgain) {
        advanceAgain = false;
        pass();
      }
    } catch (RuntimeException e) {
      LOG.warn("closing the memcached client {}", peer(), e);
      abort();
    } finally {
      advancing = false;
    }
  }

  private void pass() {
    boolean needsBytes = false;
    writeAnswers();
    while (!ending && hasSpace()) {
      next = next != null ? next : parse();
      if (next == null) {
        needsBytes = !admission.isWaiting();
        ending = needsBytes && inputEnded;
        break;
      } else if (mustWait(next)) {
        break;
      }
      Request<?> request = next;
      next = null;
      begin(request);
      writeAnswers();
    }
    // A client that takes no answers must not keep its reservation either.
    admission.awaitingClient(needsBytes || !takesAnswers());
    if (ending) {
      admission.releaseAfter(completedFuture(null));
    }
    if (ending || !in.isReadable()) {
      in.release();
      in = Unpooled.EMPTY_BUFFER;
    } else if (needsBytes) {
      in.discardReadBytes();
    }
    send();
    channel.flush();
    if (ending && running.isEmpty() && unsentBytes == 0) {
      close();
      share.close();
    }
    channel.config().setAutoRead(needsBytes && !ending);
    account();
  }

  private boolean hasSpace() {
    boolean portHasSpace = running.isEmpty() || buffers.all().bytes() < settings.valueBudgetBytes();
    return portHasSpace
        && running.size() < MAX_RUNNING
        && runningBytes < MAX_RUNNING_BYTES
        && takesAnswers();
  }

  private boolean takesAnswers() {
    return channel.isWritable() || !channel.isActive();
  }

  private boolean mustWait(Request<?> request) {
    for (Running<?> earlier : running) {
      if (request.mustFollow(earlier.request, settings.orderAcrossKeys())
          && (!earlier.answer.isDone() || breaksOrder(earlier))) {
        return true;
      }
    }
    return false;
  }

  /** Such a write may take effect later or never, and its client would not know. */
  private boolean breaksOrder(Running<?> call) {
    return settings.orderAcrossKeys() && call.hiddenError() != null;
  }

  private Request<?> parse() {
    if (!login.mayRead() && protocol != null) {
      return Request.close(nothing -> {});
    } else if (protocol == null && in.isReadable()) {
      byte first = in.getByte(in.readerIndex());
      if (!login.mayRead()) {
        return new LoginProtocol(login).read(in);
      } else if (first == BinaryProtocol.MAGIC) {
        protocol = new BinaryProtocol(stats, admission::admits);
      } else if (first >= ' ' || first == '\r' || first == '\n') {
        protocol = new TextProtocol(stats, admission::admits);
      } else {
        // A web page can put lines of its own into a browser's handshake of TLS or STUN.
        return Request.close(nothing -> {});
      }
    }
    return protocol == null ? null : protocol.read(in);
  }

  private void begin(Request<?> request) {
    ending = request.access() == Access.CLOSE;
    Running<?> call = new Running<>(request, login.mayWrite() ? craq : ReadOnlyCraq.of(craq));
    running.add(call);
    admission.releaseAfter(call.answer);
    boolean done = call.answer.isDone();
    reweigh(call, call.weigh());
    if (!done) {
      var unused =
          call.answer.whenCompleteAsync(
              (answer, failure) -> {
                if (running.contains(call)) {
                  reweigh(call, call.weigh());
                }
                advance();
              },
              channel.eventLoop());
    }
  }

  private void reweigh(Running<?> call, int bytes) {
    runningBytes += bytes - call.bytes;
    call.bytes = bytes;
  }

  private void writeAnswers() {
    while (!running.isEmpty() && running.peek().answer.isDone() && takesAnswers()) {
      Running<?> call = running.remove();
      reweigh(call, 0);
      out = out != null ? out : channel.alloc().ioBuffer();
      call.write(out);
      if (breaksOrder(call)) {
        Lines.line(out, call.hiddenError());
        ending = true;
      }
      if (out.readableBytes() >= WRITE_BYTES) {
        send();
      }
    }
  }

  private void send() {
    ByteBuf answers = out;
    out = null;
    if (answers == null) {
      return;
    } else if (!answers.isReadable() || !channel.isActive()) {
      answers.release();
      return;
    }
    int bytes = answers.capacity();
    unsentBytes += bytes;
    stats.add(Stats.Count.BYTES_WRITTEN, answers.readableBytes());
    var unused =
        channel
            .write(answers)
            .addListener(
                sent -> {
                  unsentBytes -= bytes;
                  if (!advancing || ending) {
                    advance();
                  }
                });
  }

  private void account() {
    long parsed = ending || protocol == null ? 0 : protocol.heldBytes();
    long waiting = ending || next == null ? 0 : next.bytes();
    long now = in.capacity() + parsed + waiting + unsentBytes;
    for (Running<?> call : running) {
      now += call.answer.isDone() ? call.bytes : call.request.bytes();
    }
    share.hold(now);
  }

  private void close() {
    var unused = channel.close(); // it ends, one way or the other
  }
}
