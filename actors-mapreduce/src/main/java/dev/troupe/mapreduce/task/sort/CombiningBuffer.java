package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.function.IntSupplier;

/**
 * The buffer of a job with a combiner (§4.3): a hash table that has each key once, with space for
 * values right behind it. When that space is full the values are combined in place, while they are
 * in the processor's cache. Only the distinct keys are ever sorted.
 *
 * <pre>
 * group:  partition 4 | end of the values 4 | end of the space 4 | key | values | space
 * </pre>
 *
 * <p>A group's place is that of its key. One that {@link #addLast} begins is not in the table.
 */
final class CombiningBuffer implements PairBuffer {

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final int HEADER = 12;
  private static final int PARTITION = -12;
  private static final int END = -8;
  private static final int SPACE_END = -4;

  /** Most keys of a text are rare, so the first space has only a few small values. */
  private static final int FIRST_SPACE = 9;

  /** Fewer bytes of values are not worth a call of the combiner. */
  private static final int WORTH_COMBINING = 128;

  /** Of a group with a short key and its first space. */
  private static final int USUAL_BYTES = 32;

  private static final int FIRST_SLOTS = 8;

  private final Combiner combiner;
  private final IntSupplier limit;
  private final Arena arena;

  /** Until the sort, it has only the groups that are not in the table. */
  private final KeyIndex index;

  /** A group that outgrows this is spilled, as combining it takes a copy beside the buffer. */
  private final int largestGroup;

  private final long[] entries = new long[PairBatch.PAIRS];
  private final StoredValues stored = new StoredValues();
  private final ByteSink combined = new ByteSink(Integer.MAX_VALUE - 8);
  private final Combiner.ValueSink intoCombined = this::keepCombined;

  /**
   * The groups by hash; 0 where there is none. A slot has the hash in its upper half, so that other
   * groups are passed without a look at them, and the place in its lower half.
   */
  private long[] slots = new long[FIRST_SLOTS];

  private int groups;

  /** The limit says how many bytes it may take at the moment. */
  CombiningBuffer(SortSettings settings, Combiner combiner, IntSupplier limit) {
    this.limit = limit;
    this.combiner = combiner;
    arena = new Arena(settings.bufferBytes());
    index = new KeyIndex(arena, settings.partitions());
    largestGroup = Math.max(SegmentWriter.BLOCK, settings.bufferBytes() / 8);
  }

  @Override
  public void prefetch(PairBatch batch) {
    for (int i = 0; i < batch.size(); i++) {
      entries[i] = slots[home(batch.hash(i))];
    }
    for (int i = 0; i < batch.size(); i++) {
      if ((int) (entries[i] >>> 32) != batch.hash(i)) {
        entries[i] = firstWith(batch.hash(i));
      }
    }
    for (int i = 0; i < batch.size(); i++) {
      if (entries[i] != 0) {
        arena.touch((int) entries[i] - HEADER, USUAL_BYTES);
      }
    }
  }

  /** The first entry that has this hash; 0 if there is none. */
  private long firstWith(int hash) {
    int slot = home(hash);
    while (slots[slot] != 0 && (int) (slots[slot] >>> 32) != hash) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slots[slot];
  }

  @Override
  public boolean add(ByteSink key, ByteSink value, int hash, int partition) {
    int mask = slots.length - 1;
    for (int slot = home(hash); slots[slot] != 0; slot = (slot + 1) & mask) {
      long entry = slots[slot];
      if ((int) (entry >>> 32) == hash && hasKey((int) entry, key)) {
        return append((int) entry, value)
            || (makeSpace(slot, Items.size(value.length())) && append((int) slots[slot], value));
      }
    }
    return addGroup(key, value, hash, partition);
  }

  @Override
  public boolean addLast(ByteSink key, ByteSink value, int hash, int partition) {
    if (firstWith(hash) != 0) {
      return add(key, value, hash, partition);
    }
    int space = Items.size(value.length());
    if (!takesGroup(key, space)) {
      return false;
    }
    int place = newGroup(partition, key.array(), 0, key.length(), space);
    index.add(partition, place);
    return append(place, value);
  }

  private boolean takesGroup(ByteSink key, int space) {
    return groups + index.size() == 0
        || fits(Math.addExact(HEADER + Items.size(key.length()), space));
  }

  /** By the upper bits, so that a table that grows is written from its beginning to its end. */
  private int home(int hash) {
    return hash >>> Integer.numberOfLeadingZeros(slots.length - 1);
  }

  private boolean hasKey(int place, ByteSink key) {
    byte[] page = arena.page(place);
    int length = key.length();
    if (Items.length(page, Arena.offset(place)) != length) {
      return false;
    }
    int from = Arena.offset(place) + Items.headSize(length);
    int at = 0;
    for (; at <= length - Long.BYTES; at += Long.BYTES) {
      if ((long) LONG.get(page, from + at) != (long) LONG.get(key.array(), at)) {
        return false;
      }
    }
    return KeyHash.rest(page, from + at, length - at) == KeyHash.rest(key.array(), at, length - at);
  }

  /** False if the group has no space. */
  private boolean append(int place, ByteSink value) {
    byte[] page = arena.page(place);
    int at = Arena.offset(place);
    int end = get(page, at + END);
    if (Items.size(value.length()) > get(page, at + SPACE_END) - end) {
      return false;
    }
    set(page, at + END, Items.put(page, end, Items.VALUE, value.array(), 0, value.length()));
    return true;
  }

  private boolean addGroup(ByteSink key, ByteSink value, int hash, int partition) {
    int space = Math.max(FIRST_SPACE, Items.size(value.length()));
    if (!takesGroup(key, space)) {
      return false;
    }
    int place = newGroup(partition, key.array(), 0, key.length(), space);
    if (isCrowded()) {
      long[] before = slots;
      slots = new long[2 * before.length];
      for (long entry : before) {
        if (entry != 0) {
          enter(entry);
        }
      }
    }
    enter(entry(hash, place));
    groups++;
    return append(place, value);
  }

  private boolean isCrowded() {
    return groups >= slots.length / 2;
  }

  /**
   * The table is gone before the sort takes the spare arrays for its groups, and is never the
   * smaller of the two. The index counts those for the other groups itself.
   */
  private boolean fits(int size) {
    long table = (long) Long.BYTES * slots.length * (isCrowded() ? 3 : 1);
    long sorted = (long) groups * KeyIndex.ENTRY_BYTES + index.bytesWithAnother();
    return arena.bytesWith(size) + table + sorted <= limit.getAsInt();
  }

  private static long entry(int hash, int place) {
    return ((long) hash << 32) | Integer.toUnsignedLong(place);
  }

  private void enter(long entry) {
    int slot = home((int) (entry >>> 32));
    while (slots[slot] != 0) {
      slot = (slot + 1) & (slots.length - 1);
    }
    slots[slot] = entry;
  }

  private int newGroup(int partition, byte[] key, int offset, int length, int space) {
    int place = arena.allocate(HEADER + Items.size(length) + space) + HEADER;
    byte[] page = arena.page(place);
    int at = Arena.offset(place);
    int values = Items.put(page, at, Items.KEY, key, offset, length);
    set(page, at + PARTITION, partition);
    set(page, at + END, values);
    set(page, at + SPACE_END, values + space);
    return place;
  }

  /**
   * Combines a group's values, and moves the group to a larger space unless half of its own is free
   * then. So a combiner that saves nothing still sees each value only a few times.
   *
   * @return false if the buffer is full; the group is as it was then
   */
  private boolean makeSpace(int slot, int needed) {
    int place = (int) slots[slot];
    byte[] page = arena.page(place);
    int at = Arena.offset(place);
    int keyLength = Items.length(page, at);
    int key = at + Items.headSize(keyLength);
    int values = key + keyLength;
    int length = get(page, at + END) - values;
    combined.clear();
    if (length >= WORTH_COMBINING && !isOneValue(page, values, values + length)) {
      combiner.combine(page, key, keyLength, stored.of(page, values, length), intoCombined);
    } else {
      combined.put(page, values, length);
    }
    long wanted = (long) combined.length() + needed;
    if (2 * wanted > get(page, at + SPACE_END) - values) {
      long space = wanted < WORTH_COMBINING ? 4 * wanted : 2 * wanted;
      long size = HEADER + values - at + space;
      if (size > largestGroup || !fits((int) size)) {
        return false;
      }
      place = newGroup(get(page, at + PARTITION), page, key, keyLength, (int) space);
      slots[slot] = entry((int) (slots[slot] >>> 32), place);
    }
    setValues(place, keyLength);
    return true;
  }

  private void keepCombined(byte[] bytes, int offset, int length) {
    int at = combined.reserve(Items.size(length));
    Items.put(combined.array(), at, Items.VALUE, bytes, offset, length);
  }

  private void setValues(int place, int keyLength) {
    byte[] page = arena.page(place);
    int values = Arena.offset(place) + Items.size(keyLength);
    System.arraycopy(combined.array(), 0, page, values, combined.length());
    set(page, Arena.offset(place) + END, values + combined.length());
  }

  private static boolean isOneValue(byte[] page, int from, int to) {
    return from + Items.size(Items.length(page, from)) == to;
  }

  @Override
  public void writeTo(RunWriter out) {
    indexTable();
    slots = null;
    index.sort();
    CombinedOutput output = new CombinedOutput(combiner, out);
    for (int from = 0; from < index.size(); from += KeyIndex.PREFETCHED) {
      int to = index.prefetch(from, -HEADER, 2 * USUAL_BYTES);
      for (int rank = from; rank < to; rank++) {
        out.skipTo(index.partition(rank));
        write(index.place(rank), out, output);
      }
    }
    arena.release();
  }

  /** Uses up the table. */
  private void indexTable() {
    int count = 0;
    for (long entry : slots) {
      slots[count] = entry;
      count += entry == 0 ? 0 : 1;
    }
    index.reserve(groups);
    for (int from = 0; from < groups; from += KeyIndex.PREFETCHED) {
      indexSlots(from, Math.min(groups, from + KeyIndex.PREFETCHED));
    }
  }

  private void indexSlots(int from, int to) {
    for (int i = from; i < to; i++) {
      arena.touch((int) slots[i] - HEADER, USUAL_BYTES);
    }
    for (int i = from; i < to; i++) {
      int place = (int) slots[i];
      index.add(get(arena.page(place), Arena.offset(place) + PARTITION), place);
    }
  }

  private void write(int place, RunWriter out, CombinedOutput output) {
    byte[] page = arena.page(place);
    int at = Arena.offset(place);
    int keyLength = Items.length(page, at);
    int values = at + Items.size(keyLength);
    int end = get(page, at + END);
    if (isOneValue(page, values, end)) {
      out.items(page, at, end);
    } else {
      output.write(page, values - keyLength, keyLength, stored.of(page, values, end - values));
    }
  }

  private static int get(byte[] page, int at) {
    return (int) INT.get(page, at);
  }

  private static void set(byte[] page, int at, int value) {
    INT.set(page, at, value);
  }

  /** The values of one group. */
  private static final class StoredValues implements Values {
    private byte[] page;
    private int offset;
    private int length;
    private int end;

    StoredValues of(byte[] items, int from, int bytes) {
      page = items;
      offset = from;
      length = 0;
      end = from + bytes;
      return this;
    }

    @Override
    public boolean next() {
      int at = offset + length;
      if (at == end) {
        return false;
      }
      length = Items.length(page, at);
      offset = at + Items.headSize(length);
      return true;
    }

    @Override
    public byte[] array() {
      return page;
    }

    @Override
    public int offset() {
      return offset;
    }

    @Override
    public int length() {
      return length;
    }
  }
}
