package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.task.sort.KeyHash;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.Arrays;
import java.util.Collections;

/** Finds the right table's rows by their keys. They stay in their blocks, as bytes. */
final class BuildTable {
  /** Of the arrays, for each row. */
  static final int INDEX_BYTES = 32;

  static final int NONE = -1;

  /** Up to this weight each row is decoded once, however many partners it has. */
  private static final int MAX_DECODED = 2 << 20;

  private final Codec<Object> codec;
  private final Entries entry = new Entries(Collections.emptyIterator());
  private byte[][] blocks = new byte[64][];
  private int[] starts = new int[64];
  private int[] hashes = new int[64];
  private int size;

  /** For each slot its first row, and for each row the next one of its slot. */
  private int[] heads;

  private int[] following;
  private Object[] decoded;

  BuildTable(RowType rows) {
    codec = rows.codec();
  }

  /** Replaces its rows by the next ones, until their bytes and their index reach this weight. */
  void load(Entries from, long limit) {
    Arrays.fill(blocks, 0, size, null);
    long weight = 0;
    for (size = 0; weight < limit && from.next(); size++) {
      if (size == starts.length) {
        int more = size + size / 2;
        blocks = Arrays.copyOf(blocks, more);
        starts = Arrays.copyOf(starts, more);
        hashes = Arrays.copyOf(hashes, more);
      }
      blocks[size] = from.block;
      starts[size] = from.start;
      hashes[size] = KeyHash.of(from.block, from.key, from.keyLength);
      weight += from.size() + INDEX_BYTES;
    }
    decoded = weight <= MAX_DECODED ? new Object[size] : null;
    heads = new int[Integer.highestOneBit(size + 1) << 1];
    following = new int[size];
    Arrays.fill(heads, NONE);
    for (int row = size - 1; row >= 0; row--) { // backwards, so that a key's rows keep their order
      int slot = hashes[row] & (heads.length - 1);
      following[row] = heads[slot];
      heads[slot] = row;
    }
  }

  int size() {
    return size;
  }

  /** The first row with this key, or {@link #NONE}. */
  int first(byte[] key, int from, int length) {
    if (length == 0) {
      return NONE;
    }
    int hash = KeyHash.of(key, from, length);
    return find(heads[hash & (heads.length - 1)], hash, key, from, length);
  }

  /** The next row with the key that this row has, or {@link #NONE}. */
  int next(int row, byte[] key, int from, int length) {
    return find(following[row], hashes[row], key, from, length);
  }

  private int find(int candidate, int hash, byte[] key, int from, int length) {
    for (int row = candidate; row != NONE; row = following[row]) {
      if (hashes[row] == hash) {
        entry.moveTo(blocks[row], starts[row]);
        if (Arrays.equals(
            entry.block, entry.key, entry.key + entry.keyLength, key, from, from + length)) {
          return row;
        }
      }
    }
    return NONE;
  }

  Object row(int row) {
    Object known = decoded == null ? null : decoded[row];
    if (known != null) {
      return known;
    }
    entry.moveTo(blocks[row], starts[row]);
    Object made = entry.row(codec);
    if (decoded != null) {
      decoded[row] = made;
    }
    return made;
  }
}
