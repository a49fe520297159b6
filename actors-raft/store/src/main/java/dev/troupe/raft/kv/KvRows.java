package dev.troupe.raft.kv;

import dev.troupe.raft.kv.events.FeedEvent;
import dev.troupe.raft.kv.keyspace.SlotTable;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.keyspace.Store;
import dev.troupe.raft.kv.value.Aggregate;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.annotation.InternalApi;

/**
 * A {@link KvStateMachine} by rows and slots, for a state machine around it that moves keys between
 * groups. It belongs to that machine's thread. The caller counts the versions, which must grow.
 */
@InternalApi
public record KvRows(KvStateMachine machine) {
  private static final int PAGE_KEYS = 2_048;
  private static final int PAGE_BYTES = 128 << 10;

  /**
   * Sets the version of a key that has expired, and waits for its removal, apart from all others.
   */
  private static final long EXPIRED = Long.MIN_VALUE / 2;

  private Store store() {
    machine.store().hideUntil(machine.time());
    return machine.store();
  }

  /** From now on versions are kept, and a script reaches only its {@link KvFootprint}. */
  public void becomePartial() {
    store().versions().keep();
    machine.scripts().confine();
  }

  public KvRow read(byte[] name) {
    Store store = store();
    Key key = new Key().set(name);
    Entry entry = store.find(key);
    if (entry != null) {
      return KvRow.of(entry, entry.version);
    }
    long version =
        store.isHidden(key) ? EXPIRED + store.stored(key).version : store.versions().of(key, null);
    return new KvRow(null, Store.NEVER, version);
  }

  public void write(byte[] name, KvRow row, long version) {
    Key key = new Key().set(name);
    store().versions().at(version);
    if (row.value() == null) {
      store().remove(key);
      store().versions().remove(key.hash()); // it may have come and gone within the transaction
    } else {
      store().put(key, row.content(), row.deadline());
    }
    machine.changedAt(version);
  }

  /** Removes the keys of the slots. For a WATCH, all keys that are not there have changed then. */
  public void clear(int fromSlot, int toSlot, long version) {
    clear(-1, fromSlot, toSlot, version);
  }

  /** Clears the slots in one database, or in all if it is negative. */
  public void clear(int database, int fromSlot, int toSlot, long version) {
    store().versions().at(version);
    IntStream.range(0, Databases.COUNT)
        .filter(each -> database < 0 || each == database)
        .forEach(
            each -> IntStream.range(fromSlot, toSlot).forEach(slot -> store().clear(each, slot)));
    store().versions().flush();
    machine.changedAt(version);
  }

  /**
   * Shows some rows of the slots, from a cursor that is first 0. Returns the next, 0 at the end.
   */
  public long page(int fromSlot, int toSlot, long cursor, BiConsumer<byte[], KvRow> rows) {
    int count = 0;
    long bytes = 0;
    int skip = (int) cursor;
    for (int at = Math.max(fromSlot, (int) (cursor >>> Integer.SIZE));
        at < Key.table(Databases.COUNT, 0);
        at += (at % Slots.COUNT) + 1 < toSlot ? 1 : Slots.COUNT + 1 - (toSlot - fromSlot),
            skip = 0) {
      SlotTable table = store().table(at);
      Entry last = null;
      for (Entry e = table == null ? null : table.ceiling(skip); e != null; e = table.after(e)) {
        bytes +=
            e.content instanceof Aggregate collection && isLarge(collection)
                ? e.key.length + collection.emptied().bytes()
                : e.bytes();
        boolean full = ++count > PAGE_KEYS || count > 1 && bytes > PAGE_BYTES;
        if (full && (last == null || last.hash != e.hash)) {
          return (long) at << Integer.SIZE | Integer.toUnsignedLong(e.hash);
        }
        if (e.deadline > machine.time()) {
          rows.accept(e.key, KvRow.of(e, 0));
        }
        last = e;
      }
    }
    return 0;
  }

  /** True for a collection that a page does not count, so that it must travel in fragments. */
  public static boolean isLarge(Aggregate collection) {
    return collection.bytes() > PAGE_BYTES;
  }

  /** Sets the deadline of a key that is there, without a change that WATCH would see. */
  public void setDeadline(byte[] name, long deadline) {
    Key key = new Key().set(name);
    Entry entry = store().find(key);
    store().load(key, entry.content, deadline, entry.version);
  }

  /** Publishes the messages of a run on a {@link KvScratch}. */
  public void publish(List<FeedEvent> messages) {
    messages.forEach(store().feed()::add);
  }

  /** The setting {@code notify-keyspace-events}, as bits. */
  public int keyEvents() {
    return store().feed().keyEvents();
  }

  public void setKeyEvents(int classes) {
    store().feed().setKeyEvents(classes);
  }

  /** A query about all keys, such as DBSIZE, of some slots. Any thread may get the reply. */
  public Supplier<byte[]> survey(byte[] query, IntPredicate slots, long now) {
    KvReader ask = new KvReader();
    if (!ask.read(query)) {
      return () -> KvErrors.MALFORMED;
    }
    Store store = store();
    if (ask.op() == KvOp.KEYS) {
      SlotTable[] frozen = store.freeze(slots);
      return Scan.of(frozen, ask, machine.time())::all;
    }
    Scan scan =
        new Scan(
            table -> slots.test(table % Slots.COUNT) ? store.table(table) : null,
            ask,
            machine.time());
    byte[] reply =
        switch (ask.op()) {
          case SCAN -> scan.page();
          case RANDOMKEY -> scan.any();
          case DBSIZE ->
              Resp.integer(store.size(ask.database(), slots) - store.hidden(ask.database(), slots));
          case DATABASES -> Queries.databases(store, slots);
          case COUNT_IN_SLOT, KEYS_IN_SLOT -> SlotKeys.answer(store, ask, slots);
          case BACKUP -> machine.backups().answer(store, slots, ask.number(), ask.second(), now);
          default -> KvErrors.MALFORMED;
        };
    return () -> reply;
  }

  /** The source of a cached script, or null. */
  public byte[] script(byte[] digest) {
    return store().scripts().peek(digest);
  }

  /** Lets the keys with the earliest deadlines expire now, until the rest takes no more bytes. */
  public void shrinkTo(long bytes) {
    while (store().bytes() > bytes && store().expiring() > 0) {
      store().expireUntil(store().nextDeadline());
    }
  }
}
