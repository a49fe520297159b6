package dev.troupe.shards.group;

import dev.troupe.raft.kv.KvRow;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage.Decide;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rows on which a coordinator executes a transaction: those of the votes, and its own.
 *
 * <p>A script may use a key that it has not declared. If the coordinator has that key and nobody
 * holds it, it needs no lock, as one entry reads it and commits. Any other is missing. The run then
 * only serves to find the keys for the next attempt.
 */
final class DecisionRows {
  private final GroupState state;
  private final long ownShards;
  private final Set<RowKey> own;
  private final Map<RowKey, KvRow> read = new HashMap<>();
  private final List<RowKey> missing = new ArrayList<>();

  DecisionRows(GroupState state, Decide ask) {
    this.state = state;
    this.ownShards = LockQueue.shardsOf(ask.own().scope());
    this.own = new LinkedHashSet<>(ask.own().scope().keys());
    ask.votes()
        .values()
        .forEach(vote -> vote.rows().forEach(row -> read.put(row.key(), row.row())));
  }

  KvRow get(RowKey key) {
    return read.computeIfAbsent(key, this::load);
  }

  private KvRow load(RowKey key) {
    if (own.contains(key) || (Shards.has(ownShards, key.shard()) && !state.locks.isHeld(key))) {
      own.add(key);
    } else {
      missing.add(key);
    }
    return state.rows.read(key);
  }

  /** The keys that the coordinator writes itself. */
  Stream<RowKey> own() {
    return own.stream();
  }

  List<RowKey> missing() {
    return missing;
  }
}
