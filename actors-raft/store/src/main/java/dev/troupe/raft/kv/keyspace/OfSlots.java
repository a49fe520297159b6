package dev.troupe.raft.kv.keyspace;

import java.util.function.IntPredicate;

/**
 * A {@link dev.troupe.raft.Call} that may narrow DBSIZE, KEYS, SCAN, RANDOMKEY or FLUSH to some
 * slots. A store of several groups heeds it, by whole shards; a single group does not.
 */
public interface OfSlots {
  /** True for the slots that the command is about. */
  IntPredicate slots();
}
