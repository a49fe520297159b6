package dev.troupe.zookeeper.server;

import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Response;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap of the watch events that wait for one connection. Requests bound its other replies, but
 * others' writes make its events.
 */
public final class EventBacklog {
  /** What all connections of a server, or of a port, may hold together. */
  public static final class Room {
    private final AtomicLong used = new AtomicLong();
    private final AtomicInteger holders = new AtomicInteger();
    private final long limit;

    public Room(long limit) {
      this.limit = limit;
    }
  }

  private static final long MAX_BYTES = 16 << 20;

  private static final int OBJECT_BYTES = 64;
  private static final int REFERENCE_BYTES = 8;

  private final Room space;

  /** What the events would take if no other connection held them. */
  private long alone;

  /** This connection's part of what they take. */
  private long share;

  public EventBacklog(Room space) {
    this.space = space;
  }

  public void add(Reply reply) {
    count(reply, 1);
  }

  public void remove(Reply reply) {
    count(reply, -1);
  }

  private void count(Reply reply, int sign) {
    if (reply.response() instanceof Response.Event event) {
      long bytes = OBJECT_BYTES + event.bytes();
      long part = REFERENCE_BYTES + bytes / reply.receivers();
      alone += sign * bytes;
      hold(share + sign * part);
    }
  }

  public void clear() {
    alone = 0;
    hold(0);
  }

  private void hold(long bytes) {
    if (bytes != share) {
      space.used.addAndGet(bytes - share);
      space.holders.addAndGet(Long.signum(bytes) - Long.signum(share));
      share = bytes;
    }
  }

  /**
   * Whether the connection must end. One with far less than an equal part of the space stays, so
   * that it does not pay for those that have filled it.
   */
  public boolean isTooLong() {
    return alone > MAX_BYTES
        || (space.used.get() > space.limit && 4 * share * space.holders.get() > space.limit);
  }
}
