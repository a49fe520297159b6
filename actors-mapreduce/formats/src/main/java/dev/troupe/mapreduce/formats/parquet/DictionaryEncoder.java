package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.io.IOException;
import java.util.Arrays;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.values.rle.RunLengthBitPackingHybridEncoder;
import org.apache.parquet.format.Type;

/**
 * Encodes a chunk's pages as indexes into a dictionary. It gives up for the rest of the chunk if
 * the first page gets no shorter by that, or when the dictionary outgrows its bound. That of a
 * category never does, as polars reads such a column in no other encoding.
 */
final class DictionaryEncoder {
  private static final long SPREAD = 0x9E3779B97F4A7C15L;
  private static final int FIRST_ENTRIES = 16;

  /** Of a number; 0 for byte arrays. */
  private final int width;

  private final int maxBytes;
  private final boolean category;

  /** In the plain encoding. */
  private final ByteSink entries = new ByteSink(Integer.MAX_VALUE - 8);

  private int size;

  /** For each entry the number itself, or the hash of its bytes. */
  private long[] keys = new long[FIRST_ENTRIES];

  private int[] offsets = new int[FIRST_ENTRIES];

  /** A hash table of the entries' indexes plus one, at most a quarter full. Null after the end. */
  private int[] slots = new int[4 * FIRST_ENTRIES];

  private int usedEntries;
  private int usedBytes;

  DictionaryEncoder(Type type, int maxBytes, boolean category) {
    this.category = category;
    this.maxBytes = maxBytes;
    width =
        switch (type) {
          case INT32, FLOAT -> Integer.BYTES;
          case INT64, DOUBLE -> Long.BYTES;
          default -> 0;
        };
  }

  /** Takes so many values in the plain encoding. Returns null if the page must stay plain. */
  BytesInput encode(ByteSink page, int count) throws IOException {
    if (slots == null) {
      return null;
    }
    int[] indexes = new int[count];
    boolean fits =
        width == 0 ? findArrays(page.array(), indexes) : findNumbers(page.array(), indexes);
    BytesInput encoded = fits ? runs(indexes) : null;
    if (!fits
        || (!category && usedEntries == 0 && encoded.size() + entries.length() >= page.length())) {
      slots = null;
      keys = null;
      offsets = null;
      return null;
    }
    usedEntries = size;
    usedBytes = entries.length();
    return encoded;
  }

  /** How many entries the encoded pages need. */
  int usedEntries() {
    return usedEntries;
  }

  boolean isUsed() {
    return category || usedEntries > 0;
  }

  /** The heap that a dictionary without a bound takes, which is ten times its size. */
  long unboundedBytes() {
    return category ? 10L * entries.length() : 0;
  }

  BytesInput usedBytes() {
    return BytesInput.from(entries.array(), 0, usedBytes);
  }

  private boolean findNumbers(byte[] page, int[] indexes) {
    for (int i = 0; i < indexes.length; i++) {
      long key = PlainEncoding.numberAt(page, i * width, width);
      int slot = firstSlot(key);
      while (slots[slot] != 0 && keys[slots[slot] - 1] != key) {
        slot = nextSlot(slot);
      }
      indexes[i] = slots[slot] != 0 ? slots[slot] - 1 : add(slot, key, page, i * width, width);
      if (indexes[i] < 0) {
        return false;
      }
    }
    return true;
  }

  private boolean findArrays(byte[] page, int[] indexes) {
    for (int i = 0, at = 0; i < indexes.length; i++) {
      int length = Integer.BYTES + PlainEncoding.intAt(page, at);
      long key = hash(page, at, length);
      int slot = firstSlot(key);
      while (slots[slot] != 0 && !isEntry(slots[slot] - 1, key, page, at, length)) {
        slot = nextSlot(slot);
      }
      indexes[i] = slots[slot] != 0 ? slots[slot] - 1 : add(slot, key, page, at, length);
      if (indexes[i] < 0) {
        return false;
      }
      at += length;
    }
    return true;
  }

  /** With its length a value has at least four bytes. The last four may overlap others. */
  private static long hash(byte[] page, int from, int length) {
    int last = from + length - Integer.BYTES;
    long hash = PlainEncoding.intAt(page, last);
    for (int at = from; at < last; at += Integer.BYTES) {
      hash = hash * SPREAD + PlainEncoding.intAt(page, at);
    }
    return hash;
  }

  private boolean isEntry(int index, long key, byte[] page, int at, int length) {
    int from = offsets[index];
    int to = Math.min(from + length, entries.length());
    return keys[index] == key && Arrays.equals(entries.array(), from, to, page, at, at + length);
  }

  private int firstSlot(long key) {
    return (int) ((key * SPREAD) >>> Long.numberOfLeadingZeros(slots.length - 1L));
  }

  private int nextSlot(int slot) {
    return (slot + 1) & (slots.length - 1);
  }

  /** Returns the new entry's index, or -1 if there is no space for it. */
  private int add(int slot, long key, byte[] page, int at, int length) {
    if (!category && length > maxBytes - entries.length()) {
      return -1;
    }
    keys[size] = key;
    offsets[size] = entries.length();
    entries.put(page, at, length);
    slots[slot] = ++size;
    if (size == keys.length) {
      grow();
    }
    return size - 1;
  }

  private void grow() {
    keys = Arrays.copyOf(keys, 2 * size);
    offsets = Arrays.copyOf(offsets, 2 * size);
    slots = new int[4 * keys.length];
    for (int index = 0; index < size; index++) {
      int slot = firstSlot(keys[index]);
      while (slots[slot] != 0) {
        slot = nextSlot(slot);
      }
      slots[slot] = index + 1;
    }
  }

  private BytesInput runs(int[] indexes) throws IOException {
    int bits = Decoders.width(Math.max(0, size - 1));
    var runs =
        new RunLengthBitPackingHybridEncoder(
            bits, maxBytes / 8, maxBytes, HeapByteBufferAllocator.getInstance());
    for (int index : indexes) {
      runs.writeInt(index);
    }
    return BytesInput.concat(BytesInput.from(new byte[] {(byte) bits}), runs.toBytes());
  }
}
