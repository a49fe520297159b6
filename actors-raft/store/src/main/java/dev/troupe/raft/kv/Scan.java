package dev.troupe.raft.kv;

import dev.troupe.raft.kv.keyspace.SlotTable;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.value.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;

/**
 * SCAN and KEYS. A cursor is a place in the order of the keys: the slot, and in it the hash from
 * which to go on. Nothing is remembered between two pages, and a page never ends between two keys
 * of one hash, so a full scan returns every key that is there throughout, and none twice unless it
 * was deleted and came back.
 */
final class Scan {

  private static final int PAGE_BYTES = 1 << 20;
  private static final int WORK_PER_SLOT = 8;
  private static final int WORK_PER_KEY = 64;
  private static final int WORK_PER_STEP = 2;
  private static final int HASH_BITS = 32;
  private static final long HASH_MASK = (1L << HASH_BITS) - 1;

  private final IntFunction<SlotTable> slots;
  private final KvReader ask;
  private final Glob glob;
  private final ValueType type; // null for any

  private final List<byte[]> found = new ArrayList<>();
  private final long hiddenUntil;
  private long size;
  private LongConsumer charge = work -> {};

  /**
   * @param tables by {@link Key#table}; null for an empty one
   * @param hiddenUntil keys with a deadline up to this time are left out
   */
  Scan(IntFunction<SlotTable> tables, KvReader ask, long hiddenUntil) {
    this.hiddenUntil = hiddenUntil;
    int database = ask.database();
    this.slots =
        slot -> {
          charge.accept(WORK_PER_SLOT);
          return tables.apply(Key.table(database, slot));
        };
    this.type = ValueType.byCode((ask.flags() >> KvCommand.TYPE_SHIFT & 7) - 1);
    this.ask = ask;
    this.glob = ask.count() > 0 ? new Glob(ask.copy(0)) : null;
  }

  /** For tables that a store has frozen. */
  static Scan of(SlotTable[] frozen, KvReader ask, long hiddenUntil) {
    return new Scan(table -> table < frozen.length ? frozen[table] : null, ask, hiddenUntil);
  }

  /** Tells of its work as it goes, in the unit of {@link CommandCost}. */
  Scan charging(LongConsumer account) {
    charge = account;
    return this;
  }

  /** All keys that match; the number is the largest reply that is wanted, in bytes. */
  byte[] all() {
    for (int slot = 0; slot < Slots.COUNT; slot++) {
      SlotTable table = slots.apply(slot);
      for (Entry e = table == null ? null : table.first(); e != null; e = table.after(e)) {
        take(e);
        if (ask.number() > 0 && size > ask.number()) {
          return KvErrors.REPLY_TOO_LARGE;
        }
      }
    }
    return Resp.array(found);
  }

  /** A page; the number is the cursor, the second how many keys to look at. */
  byte[] page() {
    long cursor = ask.number();
    int slot = (int) Math.max(0, Math.min(cursor >>> HASH_BITS, Slots.COUNT));
    long next = walk(slot, (int) (cursor & HASH_MASK), Math.max(1, ask.second()));
    return Resp.array(List.of(Resp.bulk(Long.toUnsignedString(next)), Resp.array(found)));
  }

  /** RANDOMKEY: the first key from the place that the number names, around the end if need be. */
  byte[] any() {
    int first = (int) (ask.number() >>> HASH_BITS);
    boolean begun = false;
    for (int i = 0; i < 2 * Slots.COUNT; i++) {
      SlotTable table = slots.apply(first + i & Slots.COUNT - 1);
      if (table == null) {
        continue;
      }
      for (Entry e = table.ceiling(begun ? 0 : (int) ask.number()); e != null; e = table.after(e)) {
        charge.accept(WORK_PER_KEY);
        if (e.deadline > hiddenUntil) {
          return Resp.bulk(Databases.name(e.key));
        }
      }
      begun = true;
    }
    return Resp.NULL;
  }

  private long walk(int firstSlot, int firstHash, long count) {
    long left = count;
    int hash = firstHash;
    for (int slot = firstSlot; slot < Slots.COUNT; slot++, hash = 0) {
      SlotTable table = slots.apply(slot);
      Entry e = table == null ? null : table.ceiling(hash);
      for (Entry last = null; e != null; last = e, e = table.after(e), left--) {
        if ((left <= 0 || size > PAGE_BYTES) && (last == null || last.hash != e.hash)) {
          return (long) slot << HASH_BITS | e.hash & HASH_MASK;
        }
        take(e);
      }
    }
    return 0;
  }

  private void take(Entry e) {
    byte[] name = Databases.name(e.key);
    if (e.deadline > hiddenUntil
        && (type == null || type == e.type())
        && (glob == null || glob.matches(name))) {
      byte[] key = Resp.bulk(name);
      size += key.length;
      found.add(key);
    }
    charge.accept(WORK_PER_KEY + (glob == null ? 0 : WORK_PER_STEP * glob.steps()));
  }
}
