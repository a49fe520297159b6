package dev.troupe.raft.kv.snapshot;

import dev.troupe.raft.kv.BackupFile;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.keyspace.SlotTable;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.keyspace.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The states that this member holds fast for backups under way, to be read page by page. They are
 * no part of the replicated state: after a change of leader a backup begins again.
 */
public final class BackupViews {
  /** Each keeps alive the values that were replaced since it began. */
  private static final int MOST = 2;

  static final long IDLE_MILLIS = 30_000;

  // A page is made on the thread that applies commands, in about a millisecond.
  private static final int PAGE_KEYS = 2_048;
  private static final int PAGE_BYTES = 256 << 10;

  public static final byte[] AMONG_WRITES =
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

  /** See {@link dev.troupe.raft.kv.KvOp#BACKUP}. */
  public byte[] answer(Store store, IntPredicate slots, long id, long cursor, long now) {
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
    return view == null || cursor >= view.starts.size() ? GONE : view.page((int) cursor, now);
  }

  public void dropIdle(long now) {
    if (!views.isEmpty()) {
      views.values().removeIf(view -> now - view.used > IDLE_MILLIS);
    }
  }

  /** Where a page begins: a table, its entry or null for the first, and a collection's element. */
  private record Start(int table, Entry entry, int element) {}

  private static final class View {
    private final SlotTable[] tables;
    private final long keys;
    private final long time;

    /** A cursor is the number of its page, since a page may begin inside a collection. */
    private final List<Start> starts = new ArrayList<>(List.of(new Start(0, null, 0)));

    private long used;

    View(Store store, IntPredicate wanted, long now) {
      tables = store.freeze(wanted);
      keys = Stream.of(tables).filter(Objects::nonNull).mapToLong(SlotTable::size).sum();
      time = now;
    }

    byte[] page(int number, long now) {
      used = now;
      BackupFile.Records records = new BackupFile.Records();
      Start next = collect(starts.get(number), records);
      if (next != null && number + 1 == starts.size()) {
        starts.add(next);
      }
      return Resp.array(
          List.of(
              Resp.integer(time),
              Resp.integer(keys),
              Resp.integer(next == null ? 0 : number + 1),
              Resp.integer(records.keys()),
              Resp.bulk(records.toBytes())));
    }

    /** Returns the start of the next page; null at the end. */
    private Start collect(Start start, BackupFile.Records records) {
      int element = start.element();
      for (int at = start.table(); at < tables.length; at++) {
        SlotTable table = tables[at];
        Entry e =
            at == start.table() && start.entry() != null
                ? start.entry()
                : table == null ? null : table.first();
        while (e != null) {
          if (records.keys() >= PAGE_KEYS || records.size() >= PAGE_BYTES) {
            return new Start(at, e, element);
          }
          element = records.add(e, element);
          e = element == 0 ? table.after(e) : e;
        }
      }
      return null;
    }
  }
}
