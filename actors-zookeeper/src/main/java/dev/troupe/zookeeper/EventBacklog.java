package dev.troupe.zookeeper;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap of the watch events that wait for one connection. Requests bound its other replies, but
 * others' writes make its events.
 */
public final class EventBacklog {
  /** What all connections of a server, or of a port, may hold together. */
  public static final class Room {
    private final AtomicLong used = new AtomicLong();
    private final long limit;

    public Room(long limit) {
      this.limit = limit;
    }
  }

  private static final long MAX_BYTES = 16 << 20;

  /** A connection may always hold so much, so that it does not pay for the others. */
  private static final long SMALL_BYTES = 1 << 10;

  private static final int OBJECT_BYTES = 64;
  private static final int REFERENCE_BYTES = 8;

  private final Room room;

  /** What the events would take if no other connection held them. */
  private long alone;

  /** This connection's part of what they take. */
  private long share;

  public EventBacklog(Room room) {
    this.room = room;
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
      share += sign * part;
      room.used.addAndGet(sign * part);
    }
  }

  public void clear() {
    if (share != 0) {
      room.used.addAndGet(-share);
    }
    alone = 0;
    share = 0;
  }

  /** Whether the connection must end. */
  public boolean isTooLong() {
    return alone > MAX_BYTES || (share > SMALL_BYTES && room.used.get() > room.limit);
  }
}
