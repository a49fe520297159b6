package dev.troupe.mapreduce.task.sort;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Sorts keys that are in an arena by partition and bytes; equal keys keep their order. Each key has
 * a prefix here, so that the sort seldom has to fetch the key itself from memory (Nyberg et al.,
 * AlphaSort, 1994).
 *
 * <pre>
 * prefix:  partition, 0 to 4 bytes | the key's first bytes, up to 7 | how many there are, or MORE
 * </pre>
 */
final class KeyIndex {

  /** Memory for one key: its prefix and its place. A sort needs as much again. */
  static final int ENTRY_BYTES = Long.BYTES + Integer.BYTES;

  /** How many keys one call of {@link #prefetch} covers. */
  static final int PREFETCHED = 64;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private static final int WIDTH = 7;

  /** The key goes on behind its prefix, so it follows one that ends there. */
  private static final int MORE = 8;

  /** Keys that share so many bytes are compared, which bounds the depth of calls. */
  private static final int DEEP = 256;

  private final Arena arena;

  /** How many bytes of the key there is space for beside the partition. */
  private final int firstWidth;

  private long[] prefixes = {};
  private int[] places = {};
  private int size;

  KeyIndex(Arena arena, int partitions) {
    this.arena = arena;
    firstWidth = WIDTH - (39 - Integer.numberOfLeadingZeros(partitions - 1)) / 8;
  }

  int size() {
    return size;
  }

  /** The most memory that it takes with one more key, while it grows or sorts. */
  long bytesWithAnother() {
    long capacity = size < places.length ? places.length : grown();
    return (capacity + size + 1) * ENTRY_BYTES;
  }

  private int grown() {
    return size + size / 2 + 1;
  }

  /** Makes space for just so many more keys. */
  void reserve(int more) {
    prefixes = Arrays.copyOf(prefixes, size + more);
    places = Arrays.copyOf(places, size + more);
  }

  /** Takes the key whose item is at this place. */
  void add(int partition, int place) {
    if (size == places.length) {
      reserve(grown() - size);
    }
    prefixes[size] = ((long) partition << 8 << (8 * firstWidth)) | prefix(place, 0, firstWidth);
    places[size++] = place;
  }

  /** The place of the key with this rank. */
  int place(int rank) {
    return places[rank];
  }

  int partition(int rank) {
    return (int) (prefixes[rank] >>> 8 >>> (8 * firstWidth));
  }

  /** Whether the key with this rank equals the one before it. */
  boolean repeats(int rank) {
    return rank > 0
        && prefixes[rank] == prefixes[rank - 1]
        && (!goesOn(prefixes[rank]) || compare(places[rank - 1], places[rank], firstWidth) == 0);
  }

  /**
   * Brings so many bytes at the next keys into the processor's cache, each range beginning at this
   * distance from its key. Returns the rank behind the last of them.
   */
  int prefetch(int from, int distance, int bytes) {
    int to = Math.min(size, from + PREFETCHED);
    for (int rank = from; rank < to; rank++) {
      arena.touch(places[rank] + distance, bytes);
    }
    return to;
  }

  void sort() {
    sort(new RadixSort(prefixes, places, size), 0, size, firstWidth);
  }

  /** Sorts by the prefixes, and keys with equal ones by their bytes from {@code depth} on. */
  private void sort(RadixSort radix, int from, int to, int depth) {
    radix.sort(from, to);
    int begin = from;
    while (begin < to) {
      long prefix = prefixes[begin];
      int end = begin + 1;
      while (end < to && prefixes[end] == prefix) {
        end++;
      }
      if (end - begin > 1 && goesOn(prefix)) {
        sortTie(radix, begin, end, depth);
        Arrays.fill(prefixes, begin, end, prefix);
      }
      begin = end;
    }
  }

  private void sortTie(RadixSort radix, int from, int to, int depth) {
    if (depth < DEEP) {
      for (int i = from; i < to; i++) {
        prefixes[i] = prefix(places[i], depth, WIDTH);
      }
      sort(radix, from, to, depth + WIDTH);
    } else {
      Integer[] tied = new Integer[to - from];
      Arrays.setAll(tied, i -> places[from + i]);
      Arrays.sort(tied, (one, other) -> compare(one, other, depth));
      for (int i = from; i < to; i++) {
        places[i] = tied[i - from];
      }
    }
  }

  private static boolean goesOn(long prefix) {
    return (prefix & MORE) != 0;
  }

  private long prefix(int place, int depth, int width) {
    byte[] page = arena.page(place);
    int at = Arena.offset(place);
    int length = Items.length(page, at);
    int left = length - depth;
    long bytes = (long) LONG.get(page, at + Items.headSize(length) + depth);
    long own = bytes & ~(-1L >>> (8 * Math.min(left, width)));
    return (own >>> (8 * (WIDTH - width))) | (left > width ? MORE : left);
  }

  private int compare(int one, int other, int depth) {
    byte[] a = arena.page(one);
    byte[] b = arena.page(other);
    int aLength = Items.length(a, Arena.offset(one));
    int bLength = Items.length(b, Arena.offset(other));
    int aFrom = Arena.offset(one) + Items.headSize(aLength);
    int bFrom = Arena.offset(other) + Items.headSize(bLength);
    return Arrays.compareUnsigned(
        a, aFrom + depth, aFrom + aLength, b, bFrom + depth, bFrom + bLength);
  }
}
