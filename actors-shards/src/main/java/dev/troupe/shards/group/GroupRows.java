package dev.troupe.shards.group;

import dev.troupe.raft.kv.KvRow;
import dev.troupe.raft.kv.KvRows;
import dev.troupe.raft.kv.KvStateMachine;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage.Changes;
import dev.troupe.shards.protocol.ShardMessage.Row;
import dev.troupe.shards.protocol.ShardMessage.Scope;
import java.util.ArrayList;
import java.util.List;

/** The keys and sessions of one group. */
final class GroupRows {

  /** No setting, as all members must forget the same sessions. */
  private static final int SESSION_BYTES = 8 << 20;

  final KvRows keys;
  final KvRows sessions;

  /** Counts changes. A shard brings its old group's count along, so no key has a version twice. */
  private long version = 1;

  GroupRows(KvStateMachine keys, KvStateMachine sessions) {
    this.keys = new KvRows(keys);
    this.sessions = new KvRows(sessions);
  }

  long version() {
    return version;
  }

  /** The number between two is that of the keys that expire meanwhile. */
  long nextVersion() {
    version += 2;
    return version;
  }

  void reach(long other) {
    version = Math.max(version, other);
  }

  KvRow read(RowKey key) {
    return (key.session() ? sessions : keys).read(key.bytes());
  }

  List<Row> read(Scope scope) {
    List<Row> rows = new ArrayList<>();
    scope.values().forEach(key -> rows.add(new Row(key, read(key))));
    scope.names().forEach(key -> rows.add(new Row(key, read(key).withoutBytes())));
    return rows;
  }

  void write(List<Row> rows) {
    long at = nextVersion();
    rows.forEach(
        row -> (row.key().session() ? sessions : keys).write(row.key().bytes(), row.row(), at));
    sessions.shrinkTo(SESSION_BYTES);
  }

  void apply(Changes changes, long lockedShards) {
    if (changes.flush()) {
      for (int shard : Shards.each(lockedShards)) {
        if (changes.spared() == 0) {
          clear(keys, shard);
        } else {
          keys.clear(
              Integer.numberOfTrailingZeros(~changes.spared()),
              Shards.firstSlot(shard),
              Shards.firstSlot(shard + 1),
              nextVersion());
        }
      }
    }
    write(changes.rows());
  }

  /** A key that is not there may have been there while another group had its shard. */
  void touchAbsentKeys() {
    keys.clear(0, 0, nextVersion());
  }

  void delete(int shard) {
    clear(keys, shard);
    clear(sessions, shard);
  }

  private void clear(KvRows table, int shard) {
    table.clear(Shards.firstSlot(shard), Shards.firstSlot(shard + 1), nextVersion());
  }
}
