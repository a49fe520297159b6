package dev.troupe.raft.kv;

import dev.troupe.raft.kv.SlotTable.Entry;
import java.util.Arrays;
import java.util.Iterator;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The keys, by slot, and the queue of their deadlines. A capture costs one array of 16,384
 * references; after it a slot's buckets are copied before their first change, and so is each entry.
 */
final class Store {

  /** The deadline of a key that does not expire. */
  static final long NEVER = Long.MAX_VALUE;

  /**
   * What a key takes beside its own bytes and its value's: their arrays' headers, an entry, a place
   * in a table, and what these are rounded up to.
   */
  static final int KEY_OVERHEAD = 96;

  /** What a deadline takes: its place in their queue. */
  static final int DEADLINE_OVERHEAD = 64;

  /** To remove so many keys takes some milliseconds, and a member's heartbeats may wait for it. */
  static final int MOST_EXPIRED = 4_096;

  /** For {@link #hideUntil}. */
  static final long HIDE_NOTHING = Long.MIN_VALUE;

  record Deadline(long at, byte[] key) implements Comparable<Deadline> {
    @Override
    public int compareTo(Deadline other) {
      int order = Long.compare(at, other.at);
      return order != 0 ? order : Arrays.compareUnsigned(key, other.key);
    }
  }

  private final SlotTable[] slots = new SlotTable[Slots.COUNT];
  private final TreeSet<Deadline> deadlines = new TreeSet<>();
  private final ExpiringKeys expiringBySlot = new ExpiringKeys();
  private final Key expired = new Key();
  private final Versions versions = new Versions();
  private final ScriptCache scripts;
  private final KeyCounts counts = new KeyCounts();
  private long hiddenUntil = HIDE_NOTHING;
  private long keyBytes;
  private long size;
  private long bytes;
  private int epoch;

  Store() {
    this(new ScriptCache());
  }

  Store(ScriptCache scripts) {
    this.scripts = scripts;
  }

  /** The number of keys in some slots. */
  long size(IntPredicate wanted) {
    return IntStream.range(0, slots.length)
        .filter(slot -> slots[slot] != null && wanted.test(slot))
        .mapToLong(slot -> slots[slot].size())
        .sum();
  }

  /** The number of keys. */
  long size() {
    return size;
  }

  /** What the keys, values and deadlines take, in bytes of memory, roughly. */
  long bytes() {
    return bytes;
  }

  /** The number of keys that have a deadline. */
  long expiring() {
    return deadlines.size();
  }

  ExpiringKeys expiringBySlot() {
    return expiringBySlot;
  }

  /** When keys were changed. */
  Versions versions() {
    return versions;
  }

  /** Null if the key is not there. The entry is for reading only. */
  Entry find(Key key) {
    Entry entry = stored(key);
    return entry == null || entry.deadline <= hiddenUntil ? null : entry;
  }

  /** For the next command, keys with a deadline up to this time are not there. */
  void hideUntil(long time) {
    hiddenUntil = time;
  }

  long hiddenUntil() {
    return hiddenUntil;
  }

  /** True if the key has expired and waits for its removal. */
  boolean isHidden(Key key) {
    return find(key) != stored(key);
  }

  /** How many such keys there are; takes time for each. */
  long hidden() {
    return deadlines.headSet(after(hiddenUntil)).size();
  }

  long hidden(IntPredicate inSlots) {
    return deadlines.headSet(after(hiddenUntil)).stream()
        .filter(due -> inSlots.test(Slots.of(due.key())))
        .count();
  }

  /** The keys that are not hidden, and whose deadline is this time or before it. */
  Iterator<Deadline> dueBy(long time) {
    return deadlines.subSet(after(hiddenUntil), after(Math.max(time, hiddenUntil))).iterator();
  }

  private static Deadline after(long time) {
    return new Deadline(Math.min(time, NEVER - 1) + 1, new byte[0]);
  }

  long meanKeyBytes() {
    return size == 0 ? 0 : keyBytes / size;
  }

  ScriptCache scripts() {
    return scripts;
  }

  KeyCounts counts() {
    return counts;
  }

  private Entry stored(Key key) {
    SlotTable table = slots[key.slot()];
    return table == null ? null : table.find(key);
  }

  /** Sets a key's value and deadline, whether it is there or not. */
  void put(Key key, byte[] value, long deadline) {
    SlotTable table = forChange(key.slot());
    Entry entry = table.change(key);
    if (entry == null) {
      entry = table.add(key, value, NEVER);
      size++;
      keyBytes += entry.key.length;
      bytes += KEY_OVERHEAD + entry.key.length + value.length;
    } else {
      bytes += value.length - entry.value.length;
      entry.value = value;
      counts.expired += entry.deadline <= hiddenUntil ? 1 : 0;
    }
    entry.version = versions.now();
    moveDeadline(key.slot(), entry, deadline);
  }

  /** Sets the deadline of a key that is there. */
  void expireAt(Key key, long deadline) {
    Entry entry = forChange(key.slot()).change(key);
    entry.version = versions.now();
    moveDeadline(key.slot(), entry, deadline);
  }

  /** True if the key was there. */
  boolean remove(Key key) {
    if (stored(key) == null) {
      return false;
    }
    SlotTable table = forChange(key.slot());
    Entry entry = table.remove(key);
    boolean wasThere = entry.deadline > hiddenUntil;
    counts.expired += wasThere ? 0 : 1;
    versions.remove(entry.hash);
    moveDeadline(key.slot(), entry, NEVER);
    size--;
    keyBytes -= entry.key.length;
    bytes -= KEY_OVERHEAD + entry.key.length + entry.value.length;
    if (table.size() == 0) {
      slots[key.slot()] = null;
    }
    return wasThere;
  }

  void clear() {
    if (size > 0) {
      versions.flush();
    }
    Arrays.fill(slots, null);
    deadlines.clear();
    expiringBySlot.clear();
    size = 0;
    keyBytes = 0;
    bytes = 0;
  }

  /** Removes the keys of a slot; the caller sees to their versions. */
  void clear(int slot) {
    SlotTable table = slots[slot];
    slots[slot] = null;
    for (Entry e = table == null ? null : table.first(); e != null; e = table.after(e)) {
      size--;
      keyBytes -= e.key.length;
      bytes -= KEY_OVERHEAD + e.key.length + e.value.length;
      if (e.deadline != NEVER) {
        deadlines.remove(new Deadline(e.deadline, e.key));
        expiringBySlot.add(slot, -1);
        bytes -= DEADLINE_OVERHEAD;
      }
    }
  }

  /** The earliest deadline of any key, or {@link #NEVER}. */
  long nextDeadline() {
    return deadlines.isEmpty() ? NEVER : deadlines.first().at();
  }

  /** Removes what expires at this time or before it: the earliest, if it is much; then the next. */
  void expireUntil(long time) {
    long before = hiddenUntil;
    hiddenUntil = time; // so they count as expired

    for (int left = MOST_EXPIRED; left > 0 && nextDeadline() <= time; left--) {
      remove(expired.set(deadlines.first().key()));
    }
    hiddenUntil = before;
  }

  /** The table of a slot, for reading; null if the slot is empty. */
  SlotTable slot(int slot) {
    return slots[slot];
  }

  /** Holds fast what is there now; the tables in the array change no more. */
  SlotTable[] freeze() {
    epoch++;
    return slots.clone();
  }

  SlotTable[] freeze(IntPredicate wanted) {
    SlotTable[] frozen = freeze();
    Arrays.setAll(frozen, slot -> wanted.test(slot) ? frozen[slot] : null);
    return frozen;
  }

  private SlotTable forChange(int slot) {
    SlotTable table = slots[slot];
    if (table == null) {
      table = new SlotTable(epoch);
      slots[slot] = table;
    } else if (table.epoch() != epoch) {
      table = table.copy(epoch);
      slots[slot] = table;
    }
    return table;
  }

  private void moveDeadline(int slot, Entry entry, long deadline) {
    if (entry.deadline == deadline) {
      return;
    }
    if (entry.deadline != NEVER) {
      deadlines.remove(new Deadline(entry.deadline, entry.key));
      expiringBySlot.add(slot, -1);
      bytes -= DEADLINE_OVERHEAD;
    }
    if (deadline != NEVER) {
      deadlines.add(new Deadline(deadline, entry.key));
      expiringBySlot.add(slot, 1);
      bytes += DEADLINE_OVERHEAD;
    }
    entry.deadline = deadline;
  }
}
