package dev.troupe.raft.kv.keyspace;

/**
 * What a member has counted since it last told its {@link dev.troupe.raft.kv.KvUsage}. Not
 * replicated.
 */
public final class KeyCounts {
  public long hits;
  public long misses;
  public long expired;
}
