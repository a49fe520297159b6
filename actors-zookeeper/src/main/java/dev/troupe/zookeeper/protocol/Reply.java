package dev.troupe.zookeeper.protocol;

/**
 * A response with its header.
 *
 * @param xid the number of its request, or {@link #NOTIFICATION}
 * @param zxid the state that it shows
 * @param receivers how many connections share this one object
 */
public record Reply(int xid, long zxid, Response response, int receivers) {
  public static final int NOTIFICATION = -1;
  public static final int HEADER_BYTES = 16;

  /** The longest that ZooKeeper's Java client takes with its default jute.maxbuffer. */
  public static final int USUAL_CLIENT_BYTES = 0xfffff;

  /** For one connection. */
  public Reply(int xid, long zxid, Response response) {
    this(xid, zxid, response, 1);
  }
}
