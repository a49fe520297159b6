package dev.troupe.raft.redis.feed;

/** A connection that listens. It is called on the hub's loop. */
public interface Subscriber {
  /** Takes a message as a push of RESP3, and as an array of RESP2; others share both. */
  void onMessage(Topic topic, byte[] resp3, byte[] resp2);

  /** Messages may be lost, which a client can learn only from the end of its connection. */
  void onGap();
}
