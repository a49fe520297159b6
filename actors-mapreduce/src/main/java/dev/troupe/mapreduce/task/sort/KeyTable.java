package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A hash table that numbers the different keys as they come. It has no object for a key.
 *
 * <pre>
 * tag of a short key:  its bytes, up to 7 | how many there are
 * tag of a long key:   its hash | MORE
 * </pre>
 */
public final class KeyTable {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private static final int WIDTH = 7;
  private static final int MORE = 8;
  private static final int MIN = 64;

  /** For a key its tag and its end, and for one that is looked for, two to four slots. */
  private static final int KEY_BYTES = Long.BYTES + Integer.BYTES;

  private static final int SLOT_BYTES = 3 * Integer.BYTES;

  /** Keys that share so many bytes are compared, which bounds the depth of calls. */
  private static final int DEEP = 256;

  private static final long SPREAD = 0xd6e8feb86659fd93L;

  /** The number of a key and one; 0 in a free slot. */
  private int[] slots = new int[MIN];

  private long[] tags = new long[MIN];

  /** The long keys, each of which begins where the key before it ends. */
  private byte[] bytes = new byte[MIN];

  private int[] starts = new int[MIN + 1];
  private int size;

  /** The first key that is in the slots. */
  private int first;

  @SuppressWarnings("UnusedVariable") // Keeps the compiler from dropping the reads of prefetch.
  private long touched;

  /** Keys that are looked up together, so that the processor waits for all their memory at once. */
  public static final class Batch {
    private final ByteSink bytes = new ByteSink(Integer.MAX_VALUE - 8);
    private final int[] starts;
    private final long[] tags;
    private final int[] candidates;
    private int size;

    /** For at most so many keys. */
    public Batch(int max) {
      starts = new int[max + 1];
      tags = new long[max];
      candidates = new int[max];
    }

    public void clear() {
      size = 0;
      bytes.clear();
    }

    /** Takes the next key's bytes, until {@link #endKey}. */
    public ByteSink bytes() {
      return bytes;
    }

    public void endKey() {
      starts[++size] = bytes.length();
    }

    /** Appends this key's bytes from the offset on. */
    public void write(int index, int offset, ByteSink out) {
      out.put(bytes.array(), starts[index] + offset, starts[index + 1] - starts[index] - offset);
    }
  }

  public int size() {
    return size;
  }

  /** The memory in use. Its arrays have up to half as much again. */
  public long bytes() {
    return (long) size * KEY_BYTES + (long) (size - first) * SLOT_BYTES + starts[size];
  }

  /** The key's number, which is the former {@link #size} if it is new. */
  public int number(ByteSink key) {
    return number(key.array(), 0, key.length());
  }

  /** Likewise for a range of an array. */
  public int number(byte[] key, int from, int length) {
    return number(tagOf(key, from, length), key, from, length);
  }

  /** Likewise for a key of the batch that it has last {@link #prefetch}ed. */
  public int number(Batch keys, int index) {
    int from = keys.starts[index];
    return number(keys.tags[index], keys.bytes.array(), from, keys.starts[index + 1] - from);
  }

  /** Brings what the keys' lookups need into the processor's cache. */
  public void prefetch(Batch keys) {
    int mask = slots.length - 1;
    for (int i = 0; i < keys.size; i++) {
      int from = keys.starts[i];
      keys.tags[i] = tagOf(keys.bytes.array(), from, keys.starts[i + 1] - from);
      keys.candidates[i] = spread(keys.tags[i]) & mask;
    }
    for (int i = 0; i < keys.size; i++) {
      keys.candidates[i] = Math.max(0, slots[keys.candidates[i]] - 1);
    }
    long sum = 0;
    for (int i = 0; i < keys.size; i++) {
      sum += touch(keys.candidates[i]);
    }
    touched += sum;
  }

  /** Reads the key's memory, and returns something that depends on it. */
  public long touch(int number) {
    return starts[size] == 0
        ? tags[number]
        : tags[number] + bytes[Math.min(starts[number], bytes.length - 1)];
  }

  private static long tagOf(byte[] key, int from, int length) {
    return length <= WIDTH
        ? prefix(key, from, length)
        : ((long) KeyHash.of(key, from, length) << Byte.SIZE) | MORE;
  }

  private int number(long tag, byte[] key, int from, int length) {
    if (length <= WIDTH) {
      return numberOfShort(tag);
    }
    int mask = slots.length - 1;
    for (int slot = spread(tag) & mask; ; slot = (slot + 1) & mask) {
      int known = slots[slot] - 1;
      if (known < 0) {
        append(key, from, length);
        return add(slot, tag, length);
      } else if (tags[known] == tag
          && Arrays.equals(bytes, starts[known], starts[known + 1], key, from, from + length)) {
        return known;
      }
    }
  }

  private int numberOfShort(long tag) {
    int mask = slots.length - 1;
    for (int slot = spread(tag) & mask; ; slot = (slot + 1) & mask) {
      int known = slots[slot] - 1;
      if (known < 0) {
        return add(slot, tag, 0);
      } else if (tags[known] == tag) {
        return known;
      }
    }
  }

  private static int spread(long tag) {
    long mixed = (tag ^ (tag >>> 32)) * SPREAD;
    return (int) (((mixed ^ (mixed >>> 32)) * SPREAD) >>> 32);
  }

  /** Has the order of the ranges, as far as their first bytes decide it. */
  private static long prefix(byte[] key, int from, int length) {
    return Long.reverseBytes(KeyHash.rest(key, from, Math.min(length, WIDTH)))
        | Math.min(length, MORE);
  }

  private void append(byte[] key, int from, int length) {
    int end = Math.addExact(starts[size], length);
    if (end > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(end, bytes.length + bytes.length / 2));
    }
    System.arraycopy(key, from, bytes, starts[size], length);
  }

  private int add(int slot, long tag, int length) {
    tags[size] = tag;
    starts[size + 1] = starts[size] + length;
    slots[slot] = ++size;
    if (size == tags.length || 2 * (size - first) > slots.length) {
      grow();
    }
    return size - 1;
  }

  private void grow() {
    if (size == tags.length) {
      tags = Arrays.copyOf(tags, size + size / 2);
      starts = Arrays.copyOf(starts, tags.length + 1);
    }
    if (2 * (size - first) > slots.length) {
      slots = new int[2 * slots.length];
      int mask = slots.length - 1;
      for (int number = first; number < size; number++) {
        int slot = spread(tags[number]) & mask;
        while (slots[slot] != 0) {
          slot = (slot + 1) & mask;
        }
        slots[slot] = number + 1;
      }
    }
  }

  /** Appends the key's bytes. */
  public void write(int number, ByteSink out) {
    long tag = tags[number];
    if ((tag & MORE) != 0) {
      out.put(bytes, starts[number], starts[number + 1] - starts[number]);
      return;
    }
    int length = (int) tag & WIDTH;
    int at = out.reserve(length);
    byte[] array = out.array();
    if (at <= array.length - Long.BYTES) { // one store, which may reach beyond the sink's length
      LONG.set(array, at, tag);
      return;
    }
    for (int i = 0; i < length; i++) {
      array[at + i] = (byte) (tag >>> (Byte.SIZE * (WIDTH - i)));
    }
  }

  /** Says that none of the keys so far comes again, so that the slots stay few. */
  public void seal() {
    int enough = Math.max(MIN, 8 * Integer.highestOneBit(size - first));
    if (slots.length > enough) {
      slots = new int[enough];
    } else {
      Arrays.fill(slots, 0);
    }
    first = size;
  }

  public void clear() {
    seal();
    size = 0;
    first = 0;
  }

  /** The keys' numbers, in the order of their bytes. */
  public int[] sorted() {
    int[] numbers = new int[size];
    Arrays.setAll(numbers, number -> number);
    long[] prefixes = new long[size];
    sort(new RadixSort(prefixes, numbers, size), prefixes, numbers, 0, size, 0);
    return numbers;
  }

  /** Sorts keys that share their first {@code depth} bytes. */
  private void sort(RadixSort radix, long[] prefixes, int[] numbers, int from, int to, int depth) {
    if (depth >= DEEP) {
      Integer[] tied = new Integer[to - from];
      Arrays.setAll(tied, i -> numbers[from + i]);
      Arrays.sort(
          tied,
          (a, b) ->
              Arrays.compareUnsigned(
                  bytes, starts[a], starts[a + 1], bytes, starts[b], starts[b + 1]));
      for (int i = from; i < to; i++) {
        numbers[i] = tied[i - from];
      }
      return;
    }
    for (int i = from; i < to; i++) {
      int number = numbers[i];
      int at = starts[number] + depth;
      prefixes[i] =
          (tags[number] & MORE) == 0 ? tags[number] : prefix(bytes, at, starts[number + 1] - at);
    }
    radix.sort(from, to);
    int begin = from;
    while (begin < to) {
      int end = begin + 1;
      while (end < to && prefixes[end] == prefixes[begin]) {
        end++;
      }
      if (end - begin > 1 && (prefixes[begin] & MORE) != 0) {
        sort(radix, prefixes, numbers, begin, end, depth + WIDTH);
      }
      begin = end;
    }
  }
}
