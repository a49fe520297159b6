package dev.troupe.raft.kv.keyspace;

import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.Key;
import dev.troupe.raft.kv.Slots;
import dev.troupe.raft.kv.command.Effort;
import dev.troupe.raft.kv.events.Feed;
import dev.troupe.raft.kv.events.FeedEvent;
import dev.troupe.raft.kv.events.KeyEvents;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.StreamValue;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The keys, in a table for each slot of each database, and their deadlines. A capture costs one
 * array of 16,384 references for each database up to the highest in use; after it a table's buckets
 * are copied before their first change, and so is each entry.
 */
public final class Store {
  /** The deadline of a key that does not expire. */
  public static final long NEVER = Long.MAX_VALUE;

  /**
   * What a key takes beside its own bytes and its value's: their arrays' headers, an entry, a place
   * in a table, and what these are rounded up to.
   */
  public static final int KEY_OVERHEAD = 96;

  /** What a deadline takes: its place in their queue. */
  public static final int DEADLINE_OVERHEAD = 64;

  /** To remove so many keys takes some milliseconds, and a member's heartbeats may wait for it. */
  public static final int MOST_EXPIRED = 4_096;

  /** For {@link #hideUntil}. */
  public static final long HIDE_NOTHING = Long.MIN_VALUE;

  /** By {@link Key#table}. */
  private SlotTable[] tables = new SlotTable[Slots.COUNT];

  private final long[] sizes = new long[Databases.COUNT];
  private final Deadlines deadlines = new Deadlines();
  private final Key expired = new Key();
  private final Versions versions = new Versions();
  private final ScriptCache scripts;
  private final KeyCounts counts = new KeyCounts();
  private final Feed feed = new Feed();
  private final Effort effort = new Effort();
  private UndoLog undoLog; // null outside of scripts and transactions
  private long hiddenUntil = HIDE_NOTHING;
  private long keyBytes;
  private long size;
  private long collections;
  private long bytes;
  private int epoch;

  public Store() {
    this(new ScriptCache());
  }

  public Store(ScriptCache scripts) {
    this.scripts = scripts;
  }

  /** The number of keys of a database in some slots, the hidden ones too. */
  public long size(int database, IntPredicate wanted) {
    return sizes[database] == 0
        ? 0
        : IntStream.range(0, Slots.COUNT)
            .filter(slot -> table(database, slot) != null && wanted.test(slot))
            .mapToLong(slot -> table(database, slot).size())
            .sum();
  }

  public long size(int database) {
    return sizes[database];
  }

  /** The number of keys in all databases. */
  public long size() {
    return size;
  }

  /** True if it holds only strings of database 0, and has had no messages. */
  public boolean isPlain() {
    return collections == 0 && sizes[0] == size && feed.head() == 0 && feed.keyEvents() == 0;
  }

  /** What the keys, values and deadlines take, in bytes of memory, roughly. */
  public long bytes() {
    return bytes + (long) DEADLINE_OVERHEAD * deadlines.size();
  }

  /** The number of keys that have a deadline. */
  public long expiring() {
    return deadlines.size();
  }

  public long expiring(int database, IntPredicate slots) {
    return deadlines.count(database, slots);
  }

  /** When keys were changed. */
  public Versions versions() {
    return versions;
  }

  /** Null if the key is not there. The entry is for reading only. */
  public Entry find(Key key) {
    Entry entry = stored(key);
    return entry == null || entry.deadline <= hiddenUntil ? null : entry;
  }

  /** For the next command, keys with a deadline up to this time are not there. */
  public void hideUntil(long time) {
    hiddenUntil = time;
  }

  public long hiddenUntil() {
    return hiddenUntil;
  }

  /** True if the key has expired and waits for its removal. */
  public boolean isHidden(Key key) {
    return find(key) != stored(key);
  }

  /** How many such keys there are; takes time for each. */
  public long hidden() {
    return deadlines.upTo(hiddenUntil).size();
  }

  public long hidden(int database, IntPredicate inSlots) {
    return deadlines.upTo(hiddenUntil).stream()
        .filter(due -> Databases.of(due.key()) == database && inSlots.test(Slots.of(due.key())))
        .count();
  }

  /** The keys that are not hidden, and whose deadline is this time or before it. */
  public Iterator<Deadlines.Deadline> dueBy(long time) {
    return deadlines.between(hiddenUntil, time).iterator();
  }

  public long meanKeyBytes() {
    return size == 0 ? 0 : keyBytes / size;
  }

  public ScriptCache scripts() {
    return scripts;
  }

  public KeyCounts counts() {
    return counts;
  }

  public Feed feed() {
    return feed;
  }

  public Effort effort() {
    return effort;
  }

  /** Notes the changes from now on in this log; null for none. */
  public void logTo(UndoLog log) {
    undoLog = log;
  }

  /** Also a hidden key. */
  public Entry stored(Key key) {
    SlotTable table = table(key.table());
    return table == null ? null : table.find(key);
  }

  /**
   * Sets a key's value, bytes or an {@link Aggregate}, and its deadline, whether it is there or
   * not.
   */
  public void put(Key key, Object content, long deadline) {
    beforeChange(key);
    Entry entry = forChange(key.table()).change(key);
    boolean isNew = entry == null || entry.deadline <= hiddenUntil;
    if (isNew && entry != null) {
      noteExpiry(key);
    }
    if (wakesClients(content, isNew ? null : entry.content)
        && (undoLog == null || undoLog.needsHint(key))) {
      feed.add(new FeedEvent(key.copy(), null));
    }
    write(key, entry, content, deadline, versions.now());
  }

  /** Those that wait for a list wake each other while it has items. */
  private static boolean wakesClients(Object content, Object before) {
    if (!(content instanceof Aggregate value)) {
      return StreamValue.hasGroups(before);
    }
    return switch (value.type()) {
      case LIST, ZSET -> !value.getClass().isInstance(before);
      case STREAM -> ((StreamValue) value).wakesReaders(before);
      default -> StreamValue.hasGroups(before);
    };
  }

  /** Sets a key as it is, or was, elsewhere: that is no event, and is never undone. */
  public void load(Key key, Object content, long deadline, long version) {
    write(key, forChange(key.table()).change(key), content, deadline, version);
  }

  private void write(Key key, Entry old, Object content, long deadline, long version) {
    Entry entry = old;
    if (entry == null) {
      entry = tables[key.table()].add(key, content, NEVER);
    } else {
      count(key.table(), entry, -1);
      entry.content = content;
    }
    count(key.table(), entry, 1);
    entry.version = version;
    moveDeadline(key.table(), entry, deadline);
  }

  /** Adds an entry to the sums, or takes it out of them. */
  private void count(int table, Entry entry, int sign) {
    size += sign;
    sizes[table / Slots.COUNT] += sign;
    collections += entry.content instanceof Aggregate ? sign : 0;
    keyBytes += (long) sign * entry.key.length;
    bytes += sign * (KEY_OVERHEAD + entry.bytes());
  }

  /** Sets the deadline of a key that is there. */
  public void expireAt(Key key, long deadline) {
    beforeChange(key);
    Entry entry = forChange(key.table()).change(key);
    entry.version = versions.now();
    moveDeadline(key.table(), entry, deadline);
    feed.keyEvent(KeyEvents.GENERIC, deadline == NEVER ? "persist" : "expire", key);
  }

  /** Removes a key on a client's behalf, which is an event. True if it was there. */
  public boolean delete(Key key) {
    boolean wasThere = remove(key);
    if (wasThere) {
      feed.keyEvent(KeyEvents.GENERIC, "del", key);
    }
    return wasThere;
  }

  /** True if the key was there. */
  public boolean remove(Key key) {
    if (stored(key) == null) {
      return false;
    }
    beforeChange(key);
    SlotTable table = forChange(key.table());
    Entry entry = table.remove(key);
    boolean wasThere = entry.deadline > hiddenUntil;
    if (!wasThere) {
      noteExpiry(key);
    }
    if (wakesClients(null, entry.content)) {
      feed.add(new FeedEvent(key.copy(), null));
    }
    versions.remove(entry.hash);
    moveDeadline(key.table(), entry, NEVER);
    count(key.table(), entry, -1);
    if (table.size() == 0) {
      tables[key.table()] = null;
    }
    return wasThere;
  }

  private void noteExpiry(Key key) {
    counts.expired++;
    feed.keyEvent(KeyEvents.EXPIRED, "expired", key);
  }

  private void beforeChange(Key key) {
    if (undoLog != null) {
      undoLog.beforeChange(key, stored(key));
    }
  }

  /** Empties all databases. */
  public void clear() {
    if (size > 0) {
      versions.flush();
    }
    if (undoLog != null) {
      Stream.of(tables).filter(Objects::nonNull).forEach(undoLog::beforeDrop);
    }
    Arrays.fill(tables, null);
    Arrays.fill(sizes, 0);
    deadlines.clear();
    size = 0;
    collections = 0;
    keyBytes = 0;
    bytes = 0;
  }

  public void clearDatabase(int database) {
    if (sizes[database] == size) {
      clear();
    } else if (sizes[database] > 0) {
      versions.flush();
      deadlines.clear(database);
      IntStream.range(0, Slots.COUNT).forEach(slot -> drop(Key.table(database, slot), entry -> {}));
    }
  }

  /** Removes the keys of a slot; the caller sees to their versions. */
  public void clear(int database, int slot) {
    int table = Key.table(database, slot);
    if (table(table) != null) {
      drop(table, entry -> deadlines.move(table, entry.key, entry.deadline, NEVER));
    }
  }

  private void drop(int index, Consumer<Entry> each) {
    SlotTable table = table(index);
    if (table != null) {
      tables[index] = null;
      table.forEach(each.andThen(entry -> count(index, entry, -1)));
      if (undoLog != null) {
        undoLog.beforeDrop(table);
      }
    }
  }

  /** The earliest deadline of any key, or {@link #NEVER}. */
  public long nextDeadline() {
    return deadlines.size() == 0 ? NEVER : deadlines.first().at();
  }

  /** Removes what expires at this time or before it: the earliest, if it is much; then the next. */
  public void expireUntil(long time) {
    long before = hiddenUntil;
    hiddenUntil = time; // so they count as expired
    for (int left = MOST_EXPIRED; left > 0 && nextDeadline() <= time; left--) {
      remove(expired.set(deadlines.first().key()));
    }
    hiddenUntil = before;
  }

  /** A table, for reading; null if it is empty. */
  public SlotTable table(int index) {
    return index < tables.length ? tables[index] : null;
  }

  public SlotTable table(int database, int slot) {
    return table(Key.table(database, slot));
  }

  /** Holds fast what is there now; the tables in the array change no more. */
  public SlotTable[] freeze() {
    epoch++;
    return tables.clone();
  }

  public SlotTable[] freeze(IntPredicate slots) {
    SlotTable[] frozen = freeze();
    Arrays.setAll(frozen, table -> slots.test(table % Slots.COUNT) ? frozen[table] : null);
    return frozen;
  }

  private SlotTable forChange(int index) {
    if (index >= tables.length) {
      tables = Arrays.copyOf(tables, (index / Slots.COUNT + 1) * Slots.COUNT);
    }
    SlotTable table = tables[index];
    if (table == null) {
      table = new SlotTable(epoch);
      tables[index] = table;
    } else if (table.epoch() != epoch) {
      table = table.copy(epoch);
      tables[index] = table;
    }
    return table;
  }

  private void moveDeadline(int table, Entry entry, long deadline) {
    if (entry.deadline != deadline) {
      deadlines.move(table, entry.key, entry.deadline, deadline);
      entry.deadline = deadline;
    }
  }
}
