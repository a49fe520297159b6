package dev.troupe.mapreduce.task.sort;

import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;

/**
 * Memory for many small pieces, in pages, so that it grows without a copy. A piece is known by its
 * place: the number of its page and its offset there, in one {@code int}.
 */
final class Arena {

  private static final int OFFSET_BITS = 18;
  private static final int MIN_PAGES = 16;

  /** A whole {@code long} can be read at every byte of a piece. */
  private static final int PADDING = Long.BYTES;

  /**
   * The pages of this thread's last buffer. New ones would be zeroed, and then copied by the
   * collector. That takes these back if a job needs the heap.
   */
  private static final ThreadLocal<SoftReference<Deque<byte[]>>> SPARE =
      ThreadLocal.withInitial(() -> new SoftReference<>(null));

  private final int pageBytes;
  private byte[][] pages = new byte[MIN_PAGES][];
  private int count;
  private long bytes;

  /** The next place in the page that is being filled, and how much that page has left. */
  private int next;

  private int left;

  @SuppressWarnings("UnusedVariable") // Keeps the compiler from dropping the reads of touch.
  private int touched;

  /** The limit is the caller's to keep; here it decides the size of a page. */
  Arena(int limit) {
    pageBytes = Math.min(1 << OFFSET_BITS, limit / MIN_PAGES);
  }

  /** How much memory it takes once it also has a piece of this size. */
  long bytesWith(int size) {
    return size <= left ? bytes : bytes + (isLarge(size) ? size : pageBytes);
  }

  /** The place of a new piece. */
  int allocate(int size) {
    if (size > left) {
      if (isLarge(size)) {
        return addPage(size);
      }
      next = addPage(pageBytes);
      left = pageBytes;
    }
    int place = next;
    next += size;
    left -= size;
    return place;
  }

  private boolean isLarge(int size) {
    return size > pageBytes / 2;
  }

  private int addPage(int size) {
    if (count == pages.length) {
      pages = Arrays.copyOf(pages, 2 * count);
    }
    Deque<byte[]> spare = size == 1 << OFFSET_BITS ? SPARE.get().get() : null;
    pages[count] = spare == null || spare.isEmpty() ? new byte[size + PADDING] : spare.pop();
    bytes += size;
    return count++ << OFFSET_BITS;
  }

  /** Leaves the pages to the thread's next arena, so a new piece may hold any bytes. */
  void release() {
    Deque<byte[]> spare = Objects.requireNonNullElseGet(SPARE.get().get(), ArrayDeque::new);
    for (int page = 0; page < count; page++) {
      if (pages[page].length == (1 << OFFSET_BITS) + PADDING) {
        spare.push(pages[page]);
      }
    }
    pages = null;
    SPARE.set(new SoftReference<>(spare));
  }

  byte[] page(int place) {
    return pages[place >>> OFFSET_BITS];
  }

  /**
   * Has the processor fetch the first, middle and last byte of a range. Java has no instruction for
   * that, but a read that nothing waits for has the same effect.
   */
  void touch(int place, int size) {
    byte[] page = page(place);
    int first = offset(place);
    int last = Math.min(first + size, page.length - 1);
    touched += page[first] + page[(first + last) >>> 1] + page[last];
  }

  static int offset(int place) {
    return place & ((1 << OFFSET_BITS) - 1);
  }
}
