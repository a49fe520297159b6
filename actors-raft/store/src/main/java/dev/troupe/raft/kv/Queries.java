package dev.troupe.raft.kv;

import dev.troupe.raft.kv.dump.DumpFormat;
import dev.troupe.raft.kv.events.KeyEvents;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.keyspace.Store;
import dev.troupe.raft.kv.keyspace.WrongTypeException;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** What is asked of the store and changes nothing. */
@InternalApi
public final class Queries {

  private static final byte[] NONE = Resp.simple("none");
  private static final long NO_KEY = -2;
  private static final long NO_DEADLINE = -1;
  private static final int LONGEST_EMBEDDED = 44;

  /** Of a collection's memory; its dump is smaller, and takes a few milliseconds for each MiB. */
  private static final long LARGEST_DUMP = 32 << 20;

  private final Store store;
  private final KvReader ask;
  private final long time;
  private final Key key = new Key();

  /**
   * @param time from which TTL counts what is left; may be ahead of log time
   */
  public Queries(Store store, KvReader ask, long time) {
    this.store = store;
    this.ask = ask;
    this.time = time;
  }

  public byte[] answer() {
    try {
      return execute();
    } catch (WrongTypeException e) {
      return KvErrors.WRONG_TYPE;
    }
  }

  /** See {@link KvOp#DATABASES}. */
  static byte[] databases(Store store, IntPredicate slots) {
    List<byte[]> counts = new ArrayList<>();
    for (int database = 0; database < Databases.COUNT; database++) {
      long hidden = store.hidden(database, slots);
      counts.add(Resp.integer(store.size(database, slots) - hidden));
      counts.add(Resp.integer(store.expiring(database, slots) - hidden));
    }
    return Resp.array(counts);
  }

  private byte[] execute() {
    switch (ask.op()) {
      case DBSIZE:
        return Resp.integer(
            store.size(ask.database()) - store.hidden(ask.database(), slot -> true));
      case DATABASES:
        return databases(store, slot -> true);
      case COLLECTION_QUERY:
        return StoreKeyspace.run(store, ask, time, Long.MAX_VALUE);
      case KEY_EVENTS:
        return Resp.bulk(KeyEvents.text(store.feed().keyEvents()));
      case RANDOMKEY:
        return new Scan(store::table, ask, store.hiddenUntil()).any();
      case TIME:
        return Resp.array(
            List.of(
                Resp.bulk(Long.toString(time / 1000)),
                Resp.bulk(Long.toString(time % 1000 * 1000))));
      case SCRIPT_EXISTS:
        return Resp.array(
            IntStream.range(0, ask.count())
                .mapToObj(i -> Resp.integer(store.scripts().has(ask.copy(i)) ? 1 : 0))
                .toList());
      case SCAN:
        return new Scan(store::table, ask, store.hiddenUntil()).page();
      case KEYS:
        return new Scan(store::table, ask, store.hiddenUntil()).all();
      case COUNT_IN_SLOT, KEYS_IN_SLOT:
        return SlotKeys.answer(store, ask, slot -> true);
      default:
        return ask.count() == 0 ? KvErrors.MALFORMED : ofKeys();
    }
  }

  private byte[] ofKeys() {
    switch (ask.op()) {
      case GET:
        return value(find(0));
      case REPLY:
        return ask.copy(0);
      case MGET:
        return mget();
      case STRLEN:
        Entry entry = find(0);
        return Resp.integer(entry == null ? 0 : entry.value().length);
      case GETRANGE:
        return range(find(0), ask.number(), ask.second());
      case EXISTS:
        return exists();
      case WATCH:
        return watch();
      case TTL:
        return Resp.integer(ttl(find(0)));
      case TYPE:
        return type(find(0));
      case GETBIT:
        return Resp.integer(bit(bytes(find(0)), ask.number()));
      case LCS:
        return ask.count() < 2 ? KvErrors.MALFORMED : lcs(find(0), find(1));
      case DUMP, ENCODING, REFCOUNT, MEMORY:
        return describe(find(0));
      default:
        return KvErrors.MALFORMED;
    }
  }

  private byte[] lcs(Entry a, Entry b) {
    return Stream.of(a, b).anyMatch(entry -> entry != null && entry.type() != ValueType.STRING)
        ? Resp.error("ERR The specified keys must contain string values")
        : Lcs.answer(bytes(a), bytes(b), ask);
  }

  private static byte[] type(Entry entry) {
    return entry == null ? NONE : Resp.simple(entry.type().word());
  }

  static byte[] value(Entry entry) {
    return entry == null ? Resp.NULL : Resp.bulk(entry.value());
  }

  private Entry find(int argument) {
    Entry entry = store.find(ask.key(key, argument));
    if (entry == null) {
      store.counts().misses++;
    } else {
      store.counts().hits++;
    }
    return entry;
  }

  static byte[] bytes(Entry entry) {
    return entry == null ? new byte[0] : entry.value();
  }

  /** Bits count from the highest of the first byte. */
  static int bit(byte[] value, long offset) {
    return offset >>> 3 < value.length ? value[(int) (offset >>> 3)] >> (7 - (offset & 7)) & 1 : 0;
  }

  private byte[] describe(Entry entry) {
    if (entry == null) {
      return Resp.NULL;
    }
    int overhead =
        Store.KEY_OVERHEAD + (entry.deadline == Store.NEVER ? 0 : Store.DEADLINE_OVERHEAD);
    return switch (ask.op()) {
      case DUMP -> dump(entry);
      case ENCODING -> Resp.bulk(encoding(entry));
      case MEMORY -> Resp.integer(overhead + entry.bytes());
      default -> Resp.integer(1);
    };
  }

  private byte[] dump(Entry entry) {
    if (!(entry.content instanceof Aggregate collection)) {
      return Resp.bulk(DumpFormat.write(entry.value()));
    }
    if (collection.bytes() > LARGEST_DUMP) {
      return Resp.error("TOOLARGE DUMP takes collections of up to 32 MiB, as MEMORY USAGE counts");
    }
    try {
      store.effort().charge(collection.bytes() / Long.BYTES);
    } catch (CommandException e) {
      return Resp.error(e.getMessage());
    }
    return Resp.bulk(DumpFormat.write(collection));
  }

  /** The name of the encoding in which Redis keeps a large value of the type. */
  private static String encoding(Entry entry) {
    return switch (entry.type()) {
      case STRING -> encoding(entry.value());
      case LIST -> "quicklist";
      case SET, HASH -> "hashtable";
      case ZSET -> "skiplist";
      case STREAM -> "stream";
    };
  }

  /** What Redis chooses when it is given this value by SET. */
  private static String encoding(byte[] value) {
    if (Decimals.integer(value) != null) {
      return "int";
    }
    return value.length <= LONGEST_EMBEDDED ? "embstr" : "raw";
  }

  /** The number is the largest reply that is wanted, in bytes; 0 for no limit. */
  private byte[] mget() {
    long limit = ask.number() == 0 ? Integer.MAX_VALUE / 2 : ask.number();
    List<byte[]> values = new ArrayList<>(ask.count());
    long size = 0;
    for (int i = 0; i < ask.count(); i++) {
      Entry entry = find(i);
      entry = entry != null && entry.type() == ValueType.STRING ? entry : null;
      size += entry == null ? Resp.NULL.length : Resp.bulkSize(entry.value().length);
      if (size > limit) {
        return KvErrors.REPLY_TOO_LARGE;
      }
      values.add(value(entry));
    }
    return Resp.array(values);
  }

  /** Both ends are included; negative ones count from the end. */
  private static byte[] range(Entry entry, long from, long to) {
    int length = entry == null ? 0 : entry.value().length;
    long first = Math.max(0, from < 0 ? length + from : from);
    long last = Math.min(length - 1, to < 0 ? length + to : to);
    if (first > last) {
      return Resp.bulk(new byte[0]);
    }
    return Resp.bulk(entry.value(), (int) first, (int) (last - first + 1));
  }

  private byte[] exists() {
    long found = 0;
    for (int i = 0; i < ask.count(); i++) {
      if (find(i) != null) {
        found++;
      }
    }
    return Resp.integer(found);
  }

  private byte[] watch() {
    if (!store.versions().areKept()) {
      return KvErrors.NOT_WATCHED;
    }
    long[] versions = new long[ask.count()];
    for (int i = 0; i < versions.length; i++) {
      Entry entry = store.find(ask.key(key, i));
      versions[i] = store.versions().of(key, entry);
    }
    return KvWatch.reply(versions);
  }

  private long ttl(Entry entry) {
    if (entry == null) {
      return NO_KEY;
    }
    if (entry.deadline == Store.NEVER) {
      return NO_DEADLINE;
    }
    if (ask.has(KvCommand.DEADLINE)) {
      long seconds =
          ask.has(Revision.HIDES_DUE_KEYS) ? rounded(entry.deadline) : entry.deadline / 1000;
      return ask.has(KvCommand.SECONDS) ? seconds : entry.deadline;
    }
    long left = Math.max(1, entry.deadline - time); // it is there until the log says otherwise
    return ask.has(KvCommand.SECONDS) ? rounded(left) : left;
  }

  private static long rounded(long millis) {
    return millis / 1000 + (millis % 1000 >= 500 ? 1 : 0);
  }
}
