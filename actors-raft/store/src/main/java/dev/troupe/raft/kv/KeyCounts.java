package dev.troupe.raft.kv;

/** What a member has counted since it last told its {@link KvUsage}. Not replicated. */
final class KeyCounts {
  long hits;
  long misses;
  long expired;
}
