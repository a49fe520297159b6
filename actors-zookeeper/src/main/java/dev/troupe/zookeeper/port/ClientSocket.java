package dev.troupe.zookeeper.port;

import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.restore.RestoreGate;
import dev.troupe.net.users.Login;
import dev.troupe.zookeeper.ZooKeeperMember;
import dev.troupe.zookeeper.protocol.Handshake;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Packet;
import dev.troupe.zookeeper.protocol.Peer;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.server.EventBacklog;
import dev.troupe.zookeeper.server.ZooKeeperServer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One client's socket, as the {@link Peer} of the member's server. It runs on its event loop. */
final class ClientSocket extends ChannelInboundHandlerAdapter implements Peer {
  private static final Logger LOG = LoggerFactory.getLogger(ClientSocket.class);
  private static final int MAX_HANDSHAKE_BYTES = 1024;
  private static final long SPACE_AGAIN_MILLIS = 10;

  private enum Phase {
    HANDSHAKE,
    REQUESTS,
    /** It reads no more, and ends behind its last reply or its four-letter word. */
    ENDING
  }

  private final PortState shared;
  private final ClientLogin login;
  private final long openedNanos = System.nanoTime();
  private final Inbound inbound;
  private final ReplyWriter writer = new ReplyWriter();
  private final Outbound outbound;
  private final Stall reading = new Stall();
  private final Stall writing = new Stall();
  private ChannelHandlerContext socket;
  private String address;
  private Phase phase = Phase.HANDSHAKE;
  private ByteBuf bytes = Unpooled.EMPTY_BUFFER;
  private boolean known;
  private boolean working;
  private boolean again;
  private boolean looksForSpace;

  ClientSocket(PortState shared, ClientLogin login) {
    UserCheck users = new UserCheck(shared.settings(), login);
    this.login = login;
    this.shared = shared;
    this.inbound =
        new Inbound(
            shared.requests(),
            shared.settings().maxRequestBytes(),
            new SaslExchange(shared.settings(), users),
            users);
    this.outbound =
        new Outbound(
            writer,
            shared.replies(),
            new EventBacklog(shared.events()),
            inbound::answered,
            this::onTaken);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    socket = context;
    address = NetUtil.toSocketAddressString((InetSocketAddress) context.channel().remoteAddress());
    reading.waits(true);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    bytes =
        ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), bytes, (ByteBuf) message);
    work();
  }

  private void onTaken() {
    writing.waits(false);
    work();
  }

  /** Writes and reads as far as there is space. A write may end at once, and call this again. */
  private void work() {
    again = true;
    if (working) {
      return;
    }
    working = true;
    try {
      while (again && socket.channel().isActive()) {
        again = false;
        outbound.write(socket);
        writing.waits(outbound.awaitsClient());
        read();
      }
    } finally {
      working = false;
    }
    if (!outbound.isEmpty() && !outbound.awaitsClient()) {
      lookForSpaceSoon();
    } else if (phase == Phase.ENDING && known && outbound.isEmpty()) {
      end("the server has ended it");
    }
  }

  private void read() {
    if (phase == Phase.HANDSHAKE) {
      readHandshake();
    }
    if (phase == Phase.REQUESTS) {
      readRequests();
    }
    if (phase == Phase.ENDING || !bytes.isReadable()) {
      dropBytes();
    } else if (bytes.refCnt() == 1) {
      bytes.discardSomeReadBytes();
    }
  }

  private void readHandshake() {
    if (bytes.readableBytes() < Integer.BYTES) {
      return;
    }
    int length = bytes.getInt(bytes.readerIndex());
    if (length < 0 || length > MAX_HANDSHAKE_BYTES) {
      phase = Phase.ENDING;
      shared.answerWord(socket, bytes.readSlice(Integer.BYTES), login);
    } else if (bytes.readableBytes() >= Integer.BYTES + length) {
      ByteBuf frame = bytes.skipBytes(Integer.BYTES).readSlice(length);
      Optional<Handshake> handshake = RequestReader.handshake(frame);
      if (handshake.isEmpty()) {
        end("its handshake is malformed");
        return;
      }
      if (shared.restore().isClosed(ZooKeeperMember.GROUP)) {
        end(RestoreGate.WHY);
        return;
      }
      Optional<String> refusal = shared.refusal(socket, login);
      if (refusal.isPresent()) {
        end(refusal.get());
        return;
      }
      if (!frame.isReadable()) {
        writer.omitReadOnlyFlag();
      }
      phase = Phase.REQUESTS;
      known = true;
      reading.waits(false);
      List<Id> ids = PortState.idsOf(socket);
      shared.server().tell(new ZooKeeperServer.Connect(this, handshake.get(), ids));
    }
  }

  private void readRequests() {
    List<Packet> packets = new ArrayList<>();
    Inbound.Stop stop = outbound.hasBacklog() ? Inbound.Stop.NO_ROOM : inbound.read(bytes, packets);
    if (!packets.isEmpty()) {
      reading.waits(false);
      shared.server().tell(new ZooKeeperServer.Received(this, packets));
    }
    reading.waits(stop == Inbound.Stop.PARTIAL);
    socket.channel().config().setAutoRead(stop != Inbound.Stop.NO_ROOM);
    if (stop == Inbound.Stop.GARBAGE) {
      end("a frame has an impossible length");
    } else if (stop == Inbound.Stop.NO_ROOM && !outbound.awaitsClient()) {
      lookForSpaceSoon();
    }
  }

  /** Other connections free the port's space, and do not know who waits for it. */
  private void lookForSpaceSoon() {
    if (!looksForSpace && socket.channel().isActive()) {
      looksForSpace = true;
      Runnable check =
          () -> {
            looksForSpace = false;
            work();
          };
      var unused = socket.executor().schedule(check, SPACE_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Ends the connection if it has waited too long for its client. */
  void checkStall(long now) {
    long limit = shared.settings().stallTimeout().toNanos();
    if (reading.exceeds(limit, now)) {
      end("the rest of its request does not come");
    } else if (writing.exceeds(limit, now)) {
      end("it does not take its replies");
    } else if (!login.mayRead() && now - openedNanos > limit) {
      end("it has not logged in");
    }
  }

  private void end(String why) {
    LOG.debug("closing {}: {}", address, why);
    phase = Phase.ENDING;
    var unused = socket.close();
  }

  private void dropBytes() {
    bytes.release();
    bytes = Unpooled.EMPTY_BUFFER;
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    phase = Phase.ENDING;
    dropBytes();
    inbound.release();
    outbound.clear();
    if (known) {
      shared.server().tell(new ZooKeeperServer.Disconnected(this));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    end(cause.toString());
  }

  @Override
  public void send(List<Reply> replies) {
    onLoop(
        () -> {
          if (outbound.add(replies)) {
            work();
          } else {
            LOG.warn("closing the connection of {}: it does not keep up with its watches", address);
            outbound.clear(); // at once, so that the next connection finds the space
            end("too many watch events wait");
          }
        });
  }

  @Override
  public void close() {
    onLoop(
        () -> {
          phase = Phase.ENDING;
          work();
        });
  }

  private void onLoop(Runnable task) {
    try {
      socket
          .executor()
          .execute(
              () -> {
                if (socket.channel().isActive()) {
                  task.run();
                }
              });
    } catch (RejectedExecutionException e) {
      LOG.debug("the port of {} is closed already", address);
    }
  }

  @Override
  public String address() {
    return address;
  }

  @Override
  public Optional<Login> user() {
    return login.user();
  }

  /** Since when the socket has been waiting for its client in one direction. */
  private static final class Stall {
    private boolean waiting;
    private long since;

    void waits(boolean now) {
      if (now && !waiting) {
        since = System.nanoTime();
      }
      waiting = now;
    }

    boolean exceeds(long limit, long now) {
      return waiting && now - since > limit;
    }
  }
}
