package dev.troupe.craq.chain;

import dev.troupe.craq.CraqAdmin.Entry;
import dev.troupe.craq.CraqAdmin.Page;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.chain.Journal.Appended;
import dev.troupe.craq.protocol.Caller;
import dev.troupe.craq.protocol.SavedLog;
import dev.troupe.craq.protocol.Sessions;
import dev.troupe.craq.protocol.Write;
import dev.troupe.craq.protocol.Write.Totals;
import dev.troupe.craq.store.Rows;
import dev.troupe.craq.store.Store;
import dev.troupe.craq.store.Store.Durability;
import dev.troupe.craq.store.Store.Row;
import dev.troupe.kryo.KryoCodec;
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
 * make their keys dirty (CRAQ §2.3); up to {@link #durable} they are in the journal too. Those
 * behind {@link #confirmed} were only offered, and may be replaced.
 *
 * <p>It belongs to one actor, but any thread may call {@link #isDirty}, {@link #stored}, {@link
 * #totals}, {@link #newestTotals} and {@link #clears}.
 */
public final class ChainLog {
  /** A chain that is founded again begins above all its former numbers, which are tokens. */
  private static final int WRITES_PER_EPOCH_BITS = 40;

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
  private long truncations;
  private long committedTerm;
  private long confirmed;
  private long recovered;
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
    restore(SavedLog.empty(0, 0));
  }

  void restore(SavedLog saved) {
    pendingBytes.addAndGet(-Write.size(List.copyOf(pending.values())));
    pending.clear();
    pendingCalls.clear();
    dirty.clear();
    sessions = new Sessions(saved.sessions());
    since = saved.since();
    last = saved.committed();
    committed = last;
    confirmed = last;
    committedTerm = 0;
    truncations = saved.truncations();
    lastClear = 0;
    lastForAll = 0;
    newestTotals = saved.totals();
    totals = newestTotals;
    saved.pending().forEach(this::append);
    durable = last;
    recovered = last;
  }

  /** 0 unless this is a whole copy. */
  public long since() {
    return since;
  }

  public long committed() {
    return committed;
  }

  public long durable() {
    return durable;
  }

  /** All members before this one have the same writes on disk up to here. */
  long confirmed() {
    return confirmed;
  }

  /** The last write that is on this member's disk and on all those before it. */
  long stable() {
    return Math.min(durable, confirmed);
  }

  /**
   * Whether it holds writes from before its start that may have been committed, or lost by others.
   */
  public boolean isInDoubt() {
    return confirmed < recovered;
  }

  public long truncations() {
    return truncations;
  }

  /** Of a write from the committed one to the last; 0 if it is unknown. */
  long termAt(long number) {
    return number == committed ? committedTerm : pending.get(number).term();
  }

  public long last() {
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

  public boolean isDirty(Key key) {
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

  /** The uncommitted writes behind one number, up to another. */
  Collection<Write> between(long after, long upTo) {
    return pending.subMap(after, false, upTo, true).values();
  }

  void append(Write write) {
    if (write.number() != last + 1) {
      throw new IllegalStateException(
          "chain " + chain + " has the writes up to " + last + ", and meets " + write.number());
    }
    last = write.number();
    pending.put(last, write);
    if (write.term() == 0) { // such a write is never offered
      confirmed = last;
    }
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

  void confirm(long number) {
    confirmed = Math.max(confirmed, Math.min(number, last));
  }

  /** Drops the writes from a number on. Other threads never see a key clean that stays dirty. */
  void truncate(long from) {
    while (last >= from) {
      Write dropped = pending.remove(last--);
      pendingBytes.addAndGet(-dropped.size());
      if (dropped.caller() != null) {
        pendingCalls.remove(new CallId(dropped.caller()));
      }
    }
    lastClear = 0;
    newestTotals = totals;
    for (Write kept : pending.values()) {
      if (kept.key() != null) {
        dirty.put(kept.key(), kept);
      }
      lastClear = kept.clears() ? kept.number() : lastClear;
      newestTotals = kept.totals();
    }
    dirty.values().removeIf(write -> write.number() > last);
    lastForAll = Math.min(lastForAll, last);
    durable = Math.min(durable, last);
    recovered = Math.min(recovered, last);
    truncations++;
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
    committedTerm = write.term();
    confirm(write.number());
  }

  /** Events of an earlier copy, and those that the saved state includes, change nothing. */
  void replay(Appended event) {
    if (event.since() == since && event.truncations() >= truncations) {
      if (event.truncations() > truncations) {
        truncate(event.writes().get(0).number());
      }
      event.writes().stream().filter(write -> write.number() > last).forEach(this::append);
      durable = last;
      recovered = last;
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
  SavedLog start() {
    return new SavedLog(0, committed, totals, sessions.save(), List.of(), 0);
  }

  /** With the pending writes, so that a stalled chain keeps no event from being deleted. */
  void save(Durability durability) {
    if (since != 0) {
      List<Write> kept = new ArrayList<>(pending.values());
      byte[] saved =
          codec.toBytes(new SavedLog(since, committed, totals, sessions.save(), kept, truncations));
      store.write(List.of(new Row(Rows.saved(chain), saved)), durability);
    }
  }

  /** Makes what has been copied a whole copy, on disk. */
  void complete(long ofCopy) {
    since = ofCopy;
    save(Durability.SYNCED);
  }

  void found(long epoch, Durability durability) {
    drop();
    restore(SavedLog.empty(0, (epoch - 1) << WRITES_PER_EPOCH_BITS));
    since = epoch;
    save(durability);
  }

  /** Gives the copy up, and leaves its items in the store. */
  void release() {
    if (since != 0) {
      store.write(List.of(new Row(Rows.saved(chain), null)), Durability.SYNCED);
    }
    restore(SavedLog.empty(0, 0));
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
