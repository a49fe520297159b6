package dev.troupe.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.util.ReferenceCounted;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way to one process. What is sent goes over the oldest of its connections, so that it keeps
 * its order when both sides have called at the same time; while there is none it waits.
 */
final class LaneLink {

  private static final Logger LOG = LoggerFactory.getLogger(LaneLink.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

  /** Short, as a network that was cut does not say when it is back. */
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

  private static final Duration REMEMBERED = Duration.ofMinutes(1);

  private final DataLane lane;
  private final LanePeer peer;
  private final AtomicLong waitingBytes = new AtomicLong();

  // Guarded by this.
  private final Deque<Channel> channels = new ArrayDeque<>();
  private final Deque<ReferenceCounted> waiting = new ArrayDeque<>();
  private long waitingSince = System.nanoTime(); // the first of those, or of the last ones
  private long upSince;
  private long run;
  private boolean connecting;
  private boolean ended;
  private Duration pause = Duration.ZERO; // before the next attempt to connect

  LaneLink(DataLane lane, LanePeer peer) {
    this.lane = lane;
    this.peer = peer;
  }

  LanePeer peer() {
    return peer;
  }

  /** Whether this is who was called. Who does not know the name of a process leaves it empty. */
  boolean expects(LanePeer found) {
    return peer.node().isEmpty() || peer.node().equals(found.node());
  }

  synchronized boolean endsOnThisMachine() {
    Channel channel = channels.peekFirst();
    return channel != null
        && channel.remoteAddress() instanceof InetSocketAddress other
        && channel.localAddress() instanceof InetSocketAddress own
        && (other.getAddress().isLoopbackAddress() || other.getAddress().equals(own.getAddress()));
  }

  synchronized boolean isUp() {
    return !channels.isEmpty();
  }

  boolean isFull() {
    return waitingBytes.get() >= lane.limits().maxWaitingBytes();
  }

  /** False if the link has ended, and another one takes its place. */
  synchronized boolean send(ReferenceCounted frame) {
    if (ended) {
      return false;
    }
    int bytes = size(frame);
    waitingBytes.addAndGet(bytes);
    lane.meter().waits(bytes);
    if (!channels.isEmpty()) {
      write(channels.peekFirst(), frame);
    } else if (peer.listens()) {
      if (waiting.isEmpty()) {
        waitingSince = System.nanoTime();
      }
      waiting.add(frame);
      connect();
    } else {
      drop(frame);
    }
    return true;
  }

  /**
   * The other side has said who it is.
   *
   * @param run of the process; connections of an earlier one are dead, even if nobody has noticed
   * @return false if the link has ended, and another one takes its place
   */
  synchronized boolean up(Channel channel, long run) {
    if (ended) {
      return false;
    }
    if (this.run != run) {
      channels.forEach(Outbound::close);
      channels.clear();
      this.run = run;
    }
    channels.add(channel);
    if (channels.size() == 1) {
      upSince = System.nanoTime();
      LOG.info("{} and {} are connected, by {}", lane.name(), peer, channel.remoteAddress());
      waiting.forEach(frame -> write(channel, frame));
      waiting.clear();
    }
    return true;
  }

  /** An attempt to connect is over, with or without success. */
  synchronized void tried(Throwable failure) {
    connecting = false;
    if (failure == null || !channels.isEmpty()) {
      return;
    }
    if (pause.isZero()) {
      LOG.info("{} does not reach {}: {}", lane.name(), peer, failure.toString());
    }
    lengthenPause();
    if (isOver(waitingSince, lane.limits().connectWithin().multipliedBy(2))) {
      waiting.forEach(this::drop);
      waiting.clear();
    }
    if (!waiting.isEmpty()) {
      connect();
    }
  }

  /** A connection has ended. */
  synchronized void down(Channel channel) {
    if (channels.remove(channel) && channels.isEmpty()) {
      LOG.info("{} and {} are no longer connected", lane.name(), peer);
      if (isOver(upSince, LONGEST_PAUSE)) {
        pause = Duration.ZERO;
      } else {
        lengthenPause();
      }
    }
  }

  /**
   * Ends the link if there is neither a connection nor anything to send. Who may come back is
   * remembered for a while, so that it is not tried, and complained about, too often.
   */
  synchronized boolean endIfIdle() {
    ended |=
        channels.isEmpty()
            && waiting.isEmpty()
            && !connecting
            && (!peer.listens() || isOver(waitingSince, REMEMBERED));
    return ended;
  }

  /** Ends the link. */
  synchronized void close() {
    ended = true;
    waiting.forEach(this::drop);
    waiting.clear();
  }

  private void connect() {
    if (!connecting) {
      connecting = true;
      lane.connect(this, pause);
    }
  }

  private void lengthenPause() {
    Duration longer = pause.isZero() ? FIRST_PAUSE : pause.multipliedBy(2);
    pause = longer.compareTo(LONGEST_PAUSE) < 0 ? longer : LONGEST_PAUSE;
  }

  private static boolean isOver(long since, Duration limit) {
    return System.nanoTime() - since > limit.toNanos();
  }

  private void write(Channel channel, ReferenceCounted frame) {
    int bytes = size(frame);
    channel
        .writeAndFlush(frame)
        .addListener(
            done -> {
              waitsNoMore(bytes, done.isSuccess());
            });
  }

  private void drop(ReferenceCounted frame) {
    int bytes = size(frame);
    frame.release();
    waitsNoMore(bytes, false);
  }

  private static int size(ReferenceCounted frame) {
    return frame instanceof FileFrame file ? (int) file.count() : ((ByteBuf) frame).readableBytes();
  }

  private void waitsNoMore(int bytes, boolean sent) {
    waitingBytes.addAndGet(-bytes);
    lane.meter().waitsNoMore(bytes, sent);
  }

  /** Null without a connection. */
  synchronized SocketAddress remoteAddress() {
    return channels.isEmpty() ? null : channels.peekFirst().remoteAddress();
  }
}
