package dev.troupe.gfs.master.chunks;

import java.util.Map;
import java.util.TreeMap;

/** Handles of chunks, a bit for each, so that it may hold all that there are. */
final class HandleSet {
  private static final int SHIFT = 6;

  /** The bits of 64 neighbouring handles; never 0. */
  private final TreeMap<Long, Long> words = new TreeMap<>();

  private int size;
  private long next = Long.MIN_VALUE;

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  boolean contains(long handle) {
    return (words.getOrDefault(handle >> SHIFT, 0L) & bit(handle)) != 0;
  }

  void add(long handle) {
    long word = words.getOrDefault(handle >> SHIFT, 0L);
    if ((word & bit(handle)) == 0) {
      words.put(handle >> SHIFT, word | bit(handle));
      size++;
    }
  }

  void addAll(HandleSet other) {
    other.words.forEach(
        (key, more) -> {
          long word = words.getOrDefault(key, 0L);
          words.put(key, word | more);
          size += Long.bitCount(more & ~word);
        });
  }

  void remove(long handle) {
    long word = words.getOrDefault(handle >> SHIFT, 0L);
    if ((word & bit(handle)) == 0) {
      return;
    }
    size--;
    if (word == bit(handle)) {
      words.remove(handle >> SHIFT);
    } else {
      words.put(handle >> SHIFT, word & ~bit(handle));
    }
  }

  void set(long handle, boolean member) {
    if (member) {
      add(handle);
    } else {
      remove(handle);
    }
  }

  /** The handle behind the one that it gave last; after the highest, the lowest. Not if empty. */
  long next() {
    Long found = from(next);
    long handle = found == null ? from(Long.MIN_VALUE) : found;
    next = handle + 1;
    return handle;
  }

  /** Whether {@link #next} would begin again with the lowest. */
  boolean isAtEnd() {
    return from(next) == null;
  }

  void rewind() {
    next = Long.MIN_VALUE;
  }

  private Long from(long min) {
    long rest = words.getOrDefault(min >> SHIFT, 0L) & -bit(min);
    if (rest != 0) {
      return lowest(min >> SHIFT, rest);
    }
    Map.Entry<Long, Long> higher = words.higherEntry(min >> SHIFT);
    return higher == null ? null : lowest(higher.getKey(), higher.getValue());
  }

  private static Long lowest(long key, long word) {
    return key << SHIFT | Long.numberOfTrailingZeros(word);
  }

  private static long bit(long handle) {
    return 1L << (handle & (Long.SIZE - 1));
  }
}
