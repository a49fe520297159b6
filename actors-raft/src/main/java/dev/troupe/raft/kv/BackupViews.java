package dev.troupe.raft.kv;

import dev.troupe.raft.kv.SlotTable.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * The states that this member holds fast for backups under way, to be read page by page. They are
 * no part of the replicated state: after a change of leader a backup begins again.
 */
final class BackupViews {

  /** Each keeps alive the values that were replaced since it began. */
  private static final int MOST = 2;

  static final long IDLE_MILLIS = 30_000;

  // A page is made on the thread that applies commands, in about a millisecond.
  private static final int PAGE_KEYS = 2_048;
  private static final int PAGE_BYTES = 256 << 10;

  static final byte[] AMONG_WRITES =
      Resp.error("ERR TROUPE.BACKUP cannot be pipelined with writes");
  private static final byte[] GONE =
      Resp.error("NOBACKUP the leader has changed, or the backup was idle for too long");
  private static final byte[] TOO_MANY =
      Resp.error(
          "ERR "
              + MOST
              + " backups are under way; one that was broken off ends after "
              + IDLE_MILLIS / 1_000
              + " s");

  private final Map<Long, View> views = new HashMap<>();

  /** See {@link KvOp#BACKUP}. */
  byte[] answer(Store store, IntPredicate slots, long id, long cursor, long now) {
    dropIdle(now);
    if (cursor < 0) {
      views.remove(id);
      return Resp.OK;
    }
    if (cursor == 0 && !views.containsKey(id)) {
      if (views.size() == MOST) {
        return TOO_MANY;
      }
      views.put(id, new View(store, slots, now));
    }
    View view = views.get(id);
    return view == null ? GONE : view.page(cursor, now);
  }

  void dropIdle(long now) {
    if (!views.isEmpty()) {
      views.values().removeIf(view -> now - view.used > IDLE_MILLIS);
    }
  }

  private static final class View {
    private final SlotTable[] slots;
    private final long keys;
    private final long time;
    private long used;

    View(Store store, IntPredicate wanted, long now) {
      slots = store.freeze(wanted);
      keys = store.size(wanted);
      time = now;
    }

    byte[] page(long cursor, long now) {
      used = now;
      List<Entry> entries = new ArrayList<>();
      long next = collect(cursor, entries);
      return Resp.array(
          List.of(
              Resp.integer(time),
              Resp.integer(keys),
              Resp.integer(next),
              Resp.integer(entries.size()),
              Resp.bulk(BackupFile.records(entries))));
    }

    /** A cursor is a slot and a hash in it, as in {@link Scan}; returns the next one. */
    private long collect(long cursor, List<Entry> entries) {
      long bytes = 0;
      int hash = (int) cursor;
      for (int slot = (int) (cursor >>> Integer.SIZE); slot < slots.length; slot++, hash = 0) {
        SlotTable table = slots[slot];
        Entry e = table == null ? null : table.ceiling(hash);
        for (Entry last = null; e != null; last = e, e = table.after(e)) {
          boolean full = entries.size() >= PAGE_KEYS || bytes >= PAGE_BYTES;
          if (full && (last == null || last.hash != e.hash)) {
            return (long) slot << Integer.SIZE | Integer.toUnsignedLong(e.hash);
          }
          entries.add(e);
          bytes += e.key.length + e.value.length;
        }
      }
      return 0;
    }
  }
}
