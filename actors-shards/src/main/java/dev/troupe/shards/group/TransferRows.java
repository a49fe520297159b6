package dev.troupe.shards.group;

import dev.troupe.raft.kv.KvRow;
import dev.troupe.raft.kv.KvRows;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.Fragment;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.Elements;
import dev.troupe.shards.protocol.ShardMessage.Page;
import dev.troupe.shards.protocol.ShardMessage.Rejected;
import dev.troupe.shards.protocol.ShardMessage.Row;
import java.util.ArrayList;
import java.util.List;

/** Reads a frozen shard and installs it. Each step can be repeated, or come late, without harm. */
final class TransferRows {
  private TransferRows() {}

  /** A large collection stands in its page without elements. */
  static Page page(GroupRows from, int shard, boolean ofSessions, long cursor) {
    List<Row> rows = new ArrayList<>();
    List<RowKey> unfinished = new ArrayList<>();
    long next =
        (ofSessions ? from.sessions : from.keys)
            .page(
                Shards.firstSlot(shard),
                Shards.firstSlot(shard + 1),
                cursor,
                (name, row) -> {
                  RowKey key = new RowKey(ofSessions, name);
                  boolean large = row.collection() != null && KvRows.isLarge(row.collection());
                  rows.add(new Row(key, large ? row.withoutBytes() : row));
                  if (large) {
                    unfinished.add(key);
                  }
                });
    return new Page(rows, next, from.version() + 1, unfinished, from.keys.keyEvents());
  }

  /** A collection that is there has come from the same frozen shard, and may have grown since. */
  static void install(GroupRows to, Page page) {
    to.reach(page.version());
    to.write(
        page.rows().stream()
            .filter(
                row -> row.row().collection() == null || to.read(row.key()).collection() == null)
            .toList());
    if (page.keyEvents() != 0) {
      to.keys.setKeyEvents(page.keyEvents()); // a new group has missed CONFIG SET
    }
  }

  static Elements elements(GroupRows from, RowKey key, int first) {
    Aggregate collection = from.read(key).collection();
    Fragment fragment = collection == null ? null : Fragment.of(collection, first);
    return fragment == null
        ? new Elements(key, null, 0)
        : new Elements(key, fragment.toBytes(), fragment.isLast() ? 0 : fragment.end());
  }

  static ShardMessage install(GroupRows to, Elements elements) {
    KvRow row = to.read(elements.key());
    Fragment fragment =
        elements.fragment() == null ? null : Fragment.fromBytes(elements.fragment()).orElseThrow();
    if (row.collection() == null) {
      return new Done(); // it has expired here
    } else if (fragment == null) {
      to.write(List.of(new Row(elements.key(), new KvRow(null, Long.MAX_VALUE, KvRow.CHANGED))));
    } else if (fragment.from() > row.collection().parts().size()) {
      return new Rejected("elements are missing before these");
    } else if (fragment.from() == row.collection().parts().size()) {
      Aggregate longer = row.collection().extend(fragment.elements());
      to.write(
          List.of(
              new Row(
                  elements.key(), new KvRow(row.value(), row.deadline(), KvRow.CHANGED, longer))));
    }
    return new Done();
  }
}
