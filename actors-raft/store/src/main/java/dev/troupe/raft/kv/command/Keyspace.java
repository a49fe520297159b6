package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.value.Aggregate;

/** The store, as a command on collections sees it. */
public interface Keyspace {
  /** The bytes of a string, an {@link Aggregate}, or null. */
  Object get(byte[] key);

  /** Sets a value of either kind; null removes the key. */
  void set(byte[] key, Object value, boolean keepsDeadline);

  /** Returns the subscribers that the nodes have reported. */
  long publish(byte[] channel, byte[] message) throws CommandException;

  /** Log time, in milliseconds. */
  long time();

  /** Shared by all commands of a log entry. */
  Effort effort();
}
