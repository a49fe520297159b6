package dev.troupe.aurora.postgres;

import dev.troupe.aurora.Aurora;
import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.aurora.postgres.wire.Message;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.session.WriteGuard;
import dev.troupe.net.port.BufferBudget;
import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.port.ClientPort;
import dev.troupe.net.tls.ClientPortTls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * One client. Its messages are handled one by one. While a statement runs, or the client takes no
 * answers, its socket is read only far enough to notice that it has gone.
 */
final class Connection extends ChannelInboundHandlerAdapter {
  /** The name of the database by which a client asks for a replica. */
  private static final String REPLICA = "replica";

  private static final int READ_AHEAD_BYTES = 64 << 10;

  /** After so many steps the thread's other connections have their turn. */
  private static final int TURN_STEPS = 1_024;

  private final Channel channel;
  private final PortState shared;
  private final ClientLogin login;
  private final Replies replies;
  private final Steps steps;
  private final Startup startup;
  private final BufferBudget.Share share;
  private ByteBuf in = Unpooled.EMPTY_BUFFER;
  private Future<?> deadline;
  private boolean ended;

  /** Read, and waiting for what comes before it. */
  private Message next;

  // From the login on.
  private SqlSession session;
  private Queries queries;
  private long key;

  Connection(Channel channel, PortState shared, boolean admitted) {
    this.channel = channel;
    this.shared = shared;
    replies = new Replies(channel);
    steps = new Steps(channel.eventLoop(), this::advance);
    login = new ClientLogin(shared.users(), AuroraNode.ROLE, shared.settings().password(), channel);
    startup = new Startup(this, shared, login, replies, admitted);
    share = shared.budget().open(channel.remoteAddress(), this::abort);
    closeUnlessInTime();
  }

  private void closeUnlessInTime() {
    long millis = shared.settings().clientTimeout().toMillis();
    deadline = channel.eventLoop().schedule(this::abort, millis, TimeUnit.MILLISECONDS);
  }

  private void abort() {
    var unused = channel.close();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    if (ended) {
      ((ByteBuf) bytes).release();
      return;
    }
    in = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), in, (ByteBuf) bytes);
    advance();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable()) {
      channel.eventLoop().execute(this::advance);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    ClientPort.broken(channel, failure);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    stop();
    deadline.cancel(false);
    share.close();
    replies.release();
    in.release();
    in = Unpooled.EMPTY_BUFFER;
  }

  private void advance() {
    boolean starved = false;
    for (int done = 0; !starved && !ended && !steps.isWaiting() && channel.isWritable(); done++) {
      if (done == TURN_STEPS) {
        channel.eventLoop().execute(this::advance);
        break;
      }
      try {
        starved = !steps.runOne() && !offerMessage();
      } catch (PgError e) {
        failed(e);
      } catch (SqlException e) {
        failed(PgError.of(e));
      } catch (RuntimeException e) {
        stop();
        ClientPort.broken(channel, e);
      }
      if (!ended && replies.isFull()) {
        var unused = replies.send();
      }
    }
    if (!ended) {
      pause(starved);
    }
  }

  private void pause(boolean starved) {
    if (replies.isDue()) {
      var unused = replies.send();
    }
    if (in.isReadable()) {
      in.discardSomeReadBytes();
    } else {
      in.release();
      in = Unpooled.EMPTY_BUFFER;
    }
    channel.config().setAutoRead(starved || in.readableBytes() < READ_AHEAD_BYTES);
    ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
    share.hold(
        (long) in.capacity()
            + (next == null ? 0 : next.size())
            + (unsent == null ? 0 : unsent.totalPendingWriteBytes())
            + (queries == null ? 0 : queries.heldBytes()));
  }

  private void failed(PgError error) {
    steps.clear();
    if (error.fatal || queries == null) {
      replies.error(PgError.fatal(error.state, error.getMessage()));
      end();
    } else {
      steps.next(() -> queries.failed(error));
    }
  }

  /** False if no whole message is there. */
  private boolean offerMessage() {
    if (next == null && (next = read()) == null) {
      return false;
    }
    Message message = next;
    if (queries == null) {
      next = null;
      startup.receive(message);
    } else if (message.type == 'X') {
      end();
    } else if (queries.receive(message)) {
      next = null;
    }
    return true;
  }

  private Message read() {
    int typeBytes = startup.expectsType() ? 1 : 0;
    if (in.readableBytes() < typeBytes + Integer.BYTES) {
      return null;
    }
    int length = in.getInt(in.readerIndex() + typeBytes);
    int max = queries == null ? Startup.MAX_BYTES : shared.settings().maxRequestBytes();
    if (length < Integer.BYTES || (length > max && queries == null)) {
      throw PgError.violation("invalid message length; this port speaks PostgreSQL's protocol");
    } else if (length > max) {
      throw PgError.fatal(
          "54000",
          "a message of %s bytes is longer than %s.max-request-bytes, %s"
              .formatted(length, PortSettings.SECTION, max));
    } else if (in.readableBytes() < typeBytes + length) {
      return null;
    }
    char type = typeBytes == 0 ? 0 : (char) in.readUnsignedByte();
    byte[] body = new byte[length - Integer.BYTES];
    in.skipBytes(Integer.BYTES).readBytes(body);
    return new Message(type, body);
  }

  void encrypt(ClientPortTls tls) {
    // Anybody on the way may have added such bytes, and they would pass for the client's own.
    if (in.isReadable()) {
      throw PgError.violation("received unencrypted data after SSL request");
    }
    replies.oneByte('S');
    var unused = replies.send();
    channel.pipeline().addFirst(tls.handler());
  }

  boolean mustEncrypt() {
    return shared.tls().filter(tls -> tls.isRequiredOf(channel)).isPresent();
  }

  void loggedIn(Map<String, String> wanted) {
    Variables variables = new Variables(replies, shared.checksTypes());
    variables.start(wanted);
    deadline.cancel(false);
    Aurora aurora = shared.aurora();
    session = REPLICA.equals(wanted.get("database")) ? aurora.replicaSession() : aurora.session();
    key = shared.register(WriteGuard.restrict(session, login.user(), login::mayWrite));
    queries = new Queries(session, steps, replies, variables, shared.settings().maxRequestBytes());
    replies.backendKey(key);
    replies.ready('I');
  }

  /**
   * Sends what is left, and closes. A client that is still sending is heard out, because a socket
   * that closes with unread bytes takes the last answer with it.
   */
  void end() {
    boolean sending = in.isReadable();
    stop();
    deadline.cancel(false);
    closeUnlessInTime();
    channel.config().setAutoRead(true);
    var unused =
        replies
            .send()
            .addListener(
                sent -> {
                  if (sending && channel instanceof DuplexChannel socket) {
                    var unusedShutdown = socket.shutdownOutput();
                  } else {
                    abort();
                  }
                });
  }

  private void stop() {
    ended = true;
    steps.clear();
    if (session != null && shared.sessions().remove(key, session)) {
      session.close();
    }
  }
}
