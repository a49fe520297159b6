package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.value.Aggregate;
import org.apache.pekko.annotation.InternalApi;

/** The store, as a command on collections sees it. */
@InternalApi
public interface Keyspace {
  /** The bytes of a string, an {@link Aggregate}, or null. */
  Object get(byte[] key);

  /** Sets a value of either kind; null removes the key. */
  void set(byte[] key, Object value, boolean keepsDeadline);

  void publish(byte[] channel, byte[] message);

  /** Log time, in milliseconds. */
  long time();

  /** Shared by all commands of a log entry. */
  Effort effort();
}
