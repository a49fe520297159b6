package dev.troupe.raft.kv;

import dev.troupe.raft.kv.SlotTable.Entry;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A {@link KvStateMachine} by rows and slots, for a state machine around it that moves keys between
 * groups. It belongs to that machine's thread. The caller counts the versions, which must grow.
 */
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
      return new KvRow(entry.value, entry.deadline, entry.version);
    }
    long version =
        store.isHidden(key)
            ? EXPIRED + store.slot(key.slot()).find(key).version
            : store.versions().of(key, null);
    return new KvRow(null, Store.NEVER, version);
  }

  public void write(byte[] name, KvRow row, long version) {
    Key key = new Key().set(name);
    store().versions().at(version);
    if (row.value() == null) {
      store().remove(key);
      store().versions().remove(key.hash()); // it may have come and gone within the transaction
    } else {
      store().put(key, row.value(), row.deadline());
    }
    machine.changedAt(version);
  }

  /** Removes the keys of the slots. For a WATCH, all keys that are not there have changed then. */
  public void clear(int fromSlot, int toSlot, long version) {
    store().versions().at(version);
    IntStream.range(fromSlot, toSlot).forEach(store()::clear);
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
    for (int slot = Math.max(fromSlot, (int) (cursor >>> Integer.SIZE));
        slot < toSlot;
        slot++, skip = 0) {
      SlotTable table = store().slot(slot);
      Entry last = null;
      for (Entry e = table == null ? null : table.ceiling(skip); e != null; e = table.after(e)) {
        bytes += e.key.length + e.value.length;
        boolean full = ++count > PAGE_KEYS || count > 1 && bytes > PAGE_BYTES;
        if (full && (last == null || last.hash != e.hash)) {
          return (long) slot << Integer.SIZE | Integer.toUnsignedLong(e.hash);
        }
        if (e.deadline > machine.time()) {
          rows.accept(e.key, new KvRow(e.value, e.deadline, 0));
        }
        last = e;
      }
    }
    return 0;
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
      return new Scan(slot -> frozen[slot], ask, machine.time())::all;
    }
    Scan scan = new Scan(slot -> slots.test(slot) ? store.slot(slot) : null, ask, machine.time());
    byte[] reply =
        switch (ask.op()) {
          case SCAN -> scan.page();
          case RANDOMKEY -> scan.any();
          case DBSIZE -> Resp.integer(store.size(slots) - store.hidden(slots));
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
