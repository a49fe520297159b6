package dev.troupe.raft.kv;

import dev.troupe.raft.kv.keyspace.SlotTable;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.keyspace.Store;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** Answers {@link KvOp#COUNT_IN_SLOT} and {@link KvOp#KEYS_IN_SLOT}. */
final class SlotKeys {
  private SlotKeys() {}

  /** A slot that is not among {@code slots} counts as empty. */
  static byte[] answer(Store store, KvReader ask, IntPredicate slots) {
    if (ask.number() < 0 || ask.number() >= Slots.COUNT) {
      return KvErrors.MALFORMED;
    }
    int slot = (int) ask.number();
    SlotTable table = slots.test(slot) ? store.table(0, slot) : null;
    if (ask.op() == KvOp.COUNT_IN_SLOT) {
      return Resp.integer(
          table == null ? 0 : table.size() - store.hidden(0, other -> other == slot));
    }
    return ask.count() == 1 && ask.length(0) == Integer.BYTES
        ? keys(table, store.hiddenUntil(), ask.second(), ByteBuffer.wrap(ask.copy(0)).getInt())
        : KvErrors.MALFORMED;
  }

  private static byte[] keys(SlotTable table, long hiddenUntil, long max, int space) {
    List<byte[]> found = new ArrayList<>();
    long size = 0;
    for (Entry e = table == null ? null : table.first();
        e != null && found.size() < max;
        e = table.after(e)) {
      if (e.deadline > hiddenUntil) {
        size += Resp.bulkSize(e.key.length);
        if (size > space) {
          return KvErrors.REPLY_TOO_LARGE;
        }
        found.add(Resp.bulk(e.key));
      }
    }
    return Resp.array(found);
  }
}
