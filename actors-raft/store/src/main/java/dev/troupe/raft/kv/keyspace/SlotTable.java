package dev.troupe.raft.kv.keyspace;

import dev.troupe.raft.kv.Key;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.ValueType;
import java.util.function.Consumer;

/**
 * The keys of one slot: a hash table whose buckets are ranges of the hash, in ascending order, and
 * whose chains are sorted. So its order is a function of its keys alone, a position in it stays
 * valid when the table grows, and SCAN can go on from a position at once.
 *
 * <p>A table and an entry may be changed only in the epoch of the store in which they were made; of
 * an earlier epoch is what a capture holds. A table that takes over from an earlier one shares its
 * entries, and copies one when it changes it, together with those before it in its chain.
 */
public final class SlotTable {

  /** One key and its value. */
  public static final class Entry {
    private final int epoch;
    public final int hash;
    public final byte[] key;
    public Object content; // the bytes of a string, or an Aggregate
    public long deadline;
    public long version; // as Versions has it
    Entry next;

    private Entry(int epoch, int hash, byte[] key, Object content, long deadline) {
      this.epoch = epoch;
      this.hash = hash;
      this.key = key;
      this.content = content;
      this.deadline = deadline;
    }

    /** The bytes of a string; throws a {@link WrongTypeException} for a collection. */
    public byte[] value() {
      if (content instanceof byte[] string) {
        return string;
      }
      throw new WrongTypeException();
    }

    public ValueType type() {
      return content instanceof Aggregate collection ? collection.type() : ValueType.STRING;
    }

    /** Of its key and its value. */
    public long bytes() {
      return key.length
          + (content instanceof byte[] string ? string.length : ((Aggregate) content).bytes());
    }

    private Entry copy(int newEpoch) {
      Entry copy = new Entry(newEpoch, hash, key, content, deadline);
      copy.version = version;
      copy.next = next;
      return copy;
    }

    private boolean isBefore(int otherHash, Key other) {
      int order = Integer.compareUnsigned(hash, otherHash);
      return order < 0 || order == 0 && other.compareTo(key) > 0;
    }
  }

  private static final int MAX_BITS = 26;

  private final int epoch;
  private Entry[] buckets;
  private int bits;
  private int size;

  SlotTable(int epoch) {
    this(epoch, 1, new Entry[2], 0);
  }

  private SlotTable(int epoch, int bits, Entry[] buckets, int size) {
    this.epoch = epoch;
    this.bits = bits;
    this.buckets = buckets;
    this.size = size;
  }

  /** The epoch of the store in which this table may be changed. */
  int epoch() {
    return epoch;
  }

  public int size() {
    return size;
  }

  public Entry find(Key key) {
    int hash = key.hash();
    for (Entry e = head(key); e != null; e = e.next) {
      if (e.hash == hash && key.is(e.key)) {
        return e;
      }
    }
    return null;
  }

  /** Where the search for a key begins; null if there is nothing to be searched. */
  public Entry head(Key key) {
    return buckets[key.hash() >>> -bits];
  }

  /** The same to be changed; null if the key is not there. */
  Entry change(Key key) {
    Entry entry = find(key);
    return entry == null || entry.epoch == epoch ? entry : own(entry);
  }

  /** Adds a key that is not there. */
  Entry add(Key key, Object content, long deadline) {
    if (size >= buckets.length && bits < MAX_BITS) {
      resize(bits + 1);
    }
    Entry entry = new Entry(epoch, key.hash(), key.copy(), content, deadline);
    link(key, entry);
    size++;
    return entry;
  }

  /** Removes a key, and returns what may be changed as before; null if it is not there. */
  Entry remove(Key key) {
    Entry entry = find(key);
    if (entry == null) {
      return null;
    }
    Entry own = own(entry);
    unlink(own);
    return own;
  }

  private void unlink(Entry entry) {
    int at = entry.hash >>> -bits;
    Entry before = null;
    for (Entry e = buckets[at]; e != entry; e = e.next) {
      before = e;
    }
    follow(at, before, entry.next);
    size--;
    if (bits > 1 && size < buckets.length >> 3) {
      resize(bits - 1);
    }
  }

  /** The first entry whose hash, taken as unsigned, is {@code hash} or above; null if none is. */
  public Entry ceiling(int hash) {
    int at = hash >>> -bits;
    Entry e = buckets[at];
    while (e != null && Integer.compareUnsigned(e.hash, hash) < 0) {
      e = e.next;
    }
    return e != null ? e : firstFrom(at + 1);
  }

  /** The entry after this one; null after the last. */
  public Entry after(Entry e) {
    return e.next != null ? e.next : firstFrom((e.hash >>> -bits) + 1);
  }

  void forEach(Consumer<Entry> action) {
    for (Entry e = first(); e != null; e = after(e)) {
      action.accept(e);
    }
  }

  public Entry first() {
    return firstFrom(0);
  }

  private Entry firstFrom(int bucket) {
    for (int i = bucket; i < buckets.length; i++) {
      if (buckets[i] != null) {
        return buckets[i];
      }
    }
    return null;
  }

  /** A table with the same content, to be changed in another epoch. */
  SlotTable copy(int newEpoch) {
    return new SlotTable(newEpoch, bits, buckets.clone(), size);
  }

  /** Makes an entry of the table, and those before it in its chain, entries of this epoch. */
  private Entry own(Entry wanted) {
    int at = wanted.hash >>> -bits;
    Entry before = null;
    Entry e = buckets[at];
    while (true) {
      Entry own = e;
      if (e.epoch != epoch) {
        own = e.copy(epoch);
        follow(at, before, own);
      }
      if (e == wanted) {
        return own;
      }
      before = own;
      e = e.next;
    }
  }

  /** Puts an entry behind another one of this epoch, or first into a chain. */
  private void follow(int at, Entry before, Entry entry) {
    if (before == null) {
      buckets[at] = entry;
    } else {
      before.next = entry;
    }
  }

  private void link(Key key, Entry entry) {
    int at = entry.hash >>> -bits;
    Entry before = null;
    Entry e = buckets[at];
    while (e != null && e.isBefore(entry.hash, key)) {
      before = e;
      e = e.next;
    }
    entry.next = e;
    follow(at, before == null ? null : own(before), entry);
  }

  private void resize(int newBits) {
    Entry[] old = buckets;
    bits = newBits;
    buckets = new Entry[1 << newBits];
    Key key = new Key();
    for (Entry head : old) {
      for (Entry e = head; e != null; ) {
        Entry next = e.next;
        link(key.set(e.key), e.epoch == epoch ? e : e.copy(epoch));
        e = next;
      }
    }
  }
}
