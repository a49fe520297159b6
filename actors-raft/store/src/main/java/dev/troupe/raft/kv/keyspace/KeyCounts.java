package dev.troupe.raft.kv.keyspace;

import org.apache.pekko.annotation.InternalApi;

/**
 * What a member has counted since it last told its {@link dev.troupe.raft.kv.KvUsage}. Not
 * replicated.
 */
@InternalApi
public final class KeyCounts {
  public long hits;
  public long misses;
  public long expired;
}
