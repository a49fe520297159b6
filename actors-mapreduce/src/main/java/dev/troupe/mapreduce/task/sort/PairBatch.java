package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.util.Arrays;

/**
 * Small pairs that wait to go into a hash table together. A large table costs two cache misses for
 * most pairs; the processor waits for those of a batch side by side, not one after the other.
 */
final class PairBatch {

  static final int PAIRS = 128;
  private static final int ITEM_BYTES = 256;

  private final ByteSink[] keys = new ByteSink[PAIRS];
  private final ByteSink[] values = new ByteSink[PAIRS];
  private final int[] hashes = new int[PAIRS];
  private final int[] partitions = new int[PAIRS];
  private int size;

  PairBatch() {
    Arrays.setAll(keys, i -> new ByteSink(ITEM_BYTES));
    Arrays.setAll(values, i -> new ByteSink(ITEM_BYTES));
  }

  static boolean takes(ByteSink key, ByteSink value) {
    return key.length() <= ITEM_BYTES && value.length() <= ITEM_BYTES;
  }

  void add(ByteSink key, ByteSink value, int hash, int partition) {
    copy(key, keys[size]);
    copy(value, values[size]);
    hashes[size] = hash;
    partitions[size++] = partition;
  }

  private static void copy(ByteSink from, ByteSink to) {
    to.clear();
    to.put(from.array(), 0, from.length());
  }

  boolean isFull() {
    return size == PAIRS;
  }

  int size() {
    return size;
  }

  ByteSink key(int pair) {
    return keys[pair];
  }

  ByteSink value(int pair) {
    return values[pair];
  }

  int hash(int pair) {
    return hashes[pair];
  }

  int partition(int pair) {
    return partitions[pair];
  }

  void clear() {
    size = 0;
  }
}
