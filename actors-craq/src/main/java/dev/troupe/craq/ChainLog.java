package dev.troupe.craq;

import dev.troupe.craq.CraqAdmin.Entry;
import dev.troupe.craq.CraqAdmin.Page;
import dev.troupe.craq.CraqMessage.Caller;
import dev.troupe.craq.Journal.Appended;
import dev.troupe.craq.Store.Durability;
import dev.troupe.craq.Store.Row;
import dev.troupe.craq.Write.Totals;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoMessage;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One member's copy of a chain. Committed writes are in the store. The later ones are in memory and
 * make their keys dirty (CRAQ §2.3); up to {@link #durable} they are in the journal too.
 *
 * <p>It belongs to one actor, but any thread may call {@link #isDirty}, {@link #stored}, {@link
 * #totals}, {@link #newestTotals} and {@link #clears}.
 */
final class ChainLog {
  /** A chain that is founded again begins above all its former numbers, which are tokens. */
  private static final int WRITES_PER_EPOCH_BITS = 40;

  /**
   * All but the items. After a crash the store may hold newer items than this. The journal then has
   * their writes, so their keys are dirty until those are committed again.
   *
   * @param since that of the {@link Chain.Copy}
   */
  record Saved(
      long since, long committed, Totals totals, List<Sessions.Saved> sessions, List<Write> pending)
      implements KryoMessage {
    static Saved empty(long since, long committed) {
      return new Saved(since, committed, Totals.NONE, List.of(), List.of());
    }
  }

  private record CallId(long session, long number) {
    CallId(Caller caller) {
      this(caller.session(), caller.number());
    }
  }

  private final int chain;
  private final Store store;
  private final KryoCodec codec;
  private final AtomicLong pendingBytes;
  private final TreeMap<Long, Write> pending = new TreeMap<>();
  private final Set<CallId> pendingCalls = new HashSet<>();
  private final Map<Key, Write> dirty = new ConcurrentHashMap<>();
  private final AtomicLong clears = new AtomicLong();
  private Sessions sessions;
  private long since;
  private long durable;
  private long last;
  private long lastClear;
  private volatile Totals newestTotals;
  private volatile Totals totals;
  private volatile long committed;

  /** The last write that concerns all keys. */
  private volatile long lastForAll;

  /** Without a copy. */
  ChainLog(int chain, Store store, KryoCodec codec, AtomicLong pendingBytes) {
    this.chain = chain;
    this.store = store;
    this.codec = codec;
    this.pendingBytes = pendingBytes;
    restore(Saved.empty(0, 0));
  }

  void restore(Saved saved) {
    pendingBytes.addAndGet(-Write.size(List.copyOf(pending.values())));
    pending.clear();
    pendingCalls.clear();
    dirty.clear();
    sessions = new Sessions(saved.sessions());
    since = saved.since();
    last = saved.committed();
    committed = last;
    lastClear = 0;
    lastForAll = 0;
    newestTotals = saved.totals();
    totals = newestTotals;
    saved.pending().forEach(this::append);
    durable = last;
  }

  /** 0 unless this is a whole copy. */
  long since() {
    return since;
  }

  long committed() {
    return committed;
  }

  long durable() {
    return durable;
  }

  long last() {
    return last;
  }

  Totals totals() {
    return totals;
  }

  Totals newestTotals() {
    return newestTotals;
  }

  /** How many flushes of all keys it has committed since its start. */
  long clears() {
    return clears.get();
  }

  Sessions sessions() {
    return sessions;
  }

  boolean isPending(Caller caller) {
    return pendingCalls.contains(new CallId(caller));
  }

  boolean isDirty(Key key) {
    return lastForAll > committed || dirty.containsKey(key);
  }

  /** The committed version, or null. */
  Item stored(Key key) {
    return Rows.item(store.get(Rows.key(chain, key)));
  }

  /** The version after all writes, committed or not; or null. */
  Item newest(Key key) {
    Write write = dirty.get(key);
    if (write != null && write.number() > lastClear) {
      return write.item();
    }
    return lastClear > committed ? null : stored(key);
  }

  /** The writes behind a number that are durable and not committed. */
  Collection<Write> durableAfter(long number) {
    return pending.subMap(number, false, durable, true).values();
  }

  void append(Write write) {
    if (write.number() != last + 1) {
      throw new IllegalStateException(
          "chain " + chain + " has the writes up to " + last + ", and meets " + write.number());
    }
    last = write.number();
    pending.put(last, write);
    pendingBytes.addAndGet(write.size());
    if (write.caller() != null) {
      pendingCalls.add(new CallId(write.caller()));
    }
    if (write.key() != null) {
      dirty.put(write.key(), write);
    }
    if (write.clears()) {
      lastClear = last;
    }
    if (write.clears() || write.totals().clearAtMillis() != newestTotals.clearAtMillis()) {
      lastForAll = last;
    }
    newestTotals = write.totals();
  }

  void onDurable(long number) {
    durable = Math.max(durable, number);
  }

  /** Moves the writes up to a number into the store, and returns them. */
  List<Write> commit(long number, Durability durability) {
    List<Write> writes = new ArrayList<>(pending.headMap(number, true).values());
    List<Row> rows = new ArrayList<>(writes.size());
    for (Write write : writes) {
      if (write.clears()) {
        rows.clear();
        store.clear(Rows.prefix(chain), Rows.prefix(chain + 1), durability);
        clears.incrementAndGet();
      } else if (write.key() != null) {
        rows.add(Rows.row(chain, write.key(), write.item()));
      }
    }
    store.write(rows, durability);
    writes.forEach(this::makeClean); // only now, as other threads read the store for a clean key
    return writes;
  }

  private void makeClean(Write write) {
    pending.pollFirstEntry();
    pendingBytes.addAndGet(-write.size());
    if (write.caller() != null) {
      pendingCalls.remove(new CallId(write.caller()));
      sessions.record(write.caller(), write.result());
    }
    if (write.key() != null) {
      dirty.computeIfPresent(
          write.key(), (key, newest) -> newest.number() == write.number() ? null : newest);
    }
    totals = write.totals();
    committed = write.number();
  }

  /** Events of an earlier copy, and those that the saved state includes, change nothing. */
  void replay(Appended event) {
    if (event.since() == since) {
      event.writes().stream().filter(write -> write.number() > last).forEach(this::append);
      durable = last;
      commit(event.committed(), Durability.UNLOGGED);
    }
  }

  /** Committed items behind a key, until they have so many bytes. */
  Page page(Optional<Key> after, long bytes) {
    List<Entry> entries = new ArrayList<>();
    long[] left = {bytes};
    store.scan(
        after.map(key -> Rows.after(chain, key)).orElse(Rows.prefix(chain)),
        Rows.prefix(chain + 1),
        (key, value) -> {
          entries.add(Rows.entry(key, value));
          left[0] -= key.length + value.length + Write.OVERHEAD / 4;
          return left[0] > 0;
        });
    return new Page(
        entries,
        left[0] > 0 ? Optional.empty() : Optional.of(entries.get(entries.size() - 1).key()));
  }

  void copy(Page page) {
    store.write(
        page.entries().stream().map(entry -> Rows.row(chain, entry.key(), entry.item())).toList(),
        Durability.LOGGED);
  }

  /** The state without what is pending, for a joiner, which has no whole copy yet. */
  Saved start() {
    return new Saved(0, committed, totals, sessions.save(), List.of());
  }

  /** With the pending writes, so that a stalled chain keeps no event from being deleted. */
  void save(Durability durability) {
    if (since != 0) {
      List<Write> kept = new ArrayList<>(durableAfter(committed));
      byte[] saved = codec.toBytes(new Saved(since, committed, totals, sessions.save(), kept));
      store.write(List.of(new Row(Rows.saved(chain), saved)), durability);
    }
  }

  /** Makes what has been copied a whole copy, on disk. */
  void complete(long ofCopy) {
    since = ofCopy;
    save(Durability.SYNCED);
  }

  void found(long epoch) {
    drop();
    restore(Saved.empty(0, (epoch - 1) << WRITES_PER_EPOCH_BITS));
    complete(epoch);
  }

  /** Gives the copy up, and leaves its items in the store. */
  void release() {
    if (since != 0) {
      store.write(List.of(new Row(Rows.saved(chain), null)), Durability.SYNCED);
    }
    restore(Saved.empty(0, 0));
  }

  /** Deletes the copy, or what is left of one. */
  void drop() {
    boolean hasItems = since != 0 || mayHaveItems();
    release();
    if (hasItems) {
      store.clear(Rows.prefix(chain), Rows.prefix(chain + 1), Durability.LOGGED);
    }
  }

  private boolean mayHaveItems() {
    try {
      return !page(Optional.empty(), 1).entries().isEmpty();
    } catch (UncheckedIOException damaged) {
      return true;
    }
  }

  /** Flushes the whole store on a thread that may wait. */
  CompletionStage<Void> flush(Executor blocking) {
    return CompletableFuture.runAsync(store::flush, blocking);
  }
}
