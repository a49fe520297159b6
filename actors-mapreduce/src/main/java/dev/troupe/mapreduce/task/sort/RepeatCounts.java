package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Counts how often each short key came, as long as all came with the same value. That is the case
 * of §4.3, in which a task emits {@code <the, 1>} thousands of times. A pair then costs one look at
 * memory, and its value is not stored at all. The first other value ends the counting, so a key's
 * values keep their order.
 *
 * <pre>
 * entry:  the key's first 8 bytes | count, 12 bits | length + 1, 4 bits | 6 more bytes of the key
 * </pre>
 */
final class RepeatCounts {

  /** Takes over what was counted. */
  interface Repeats {
    void accept(ByteSink key, ByteSink value, int times);
  }

  static final int KEY_BYTES = 14;
  static final int MOST_TIMES = (1 << 12) - 1;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final int ENTRY_BYTES = 2 * Long.BYTES;
  private static final int LENGTH_SHIFT = 12;
  private static final int REST_SHIFT = 16;
  private static final int FIRST_ENTRIES = 16;

  /** So many keys wait, so that the processor fetches their entries side by side. */
  private static final int BATCH = 256;

  /** At index n, the lowest n bytes. A table spares a branch that depends on the key. */
  private static final long[] LOW_BYTES = new long[2 * Long.BYTES];

  static {
    Arrays.setAll(LOW_BYTES, n -> n >= Long.BYTES ? -1L : ~(-1L << (8 * n)));
  }

  private final Repeats repeats;
  private final int mostEntries;
  private final long[] waiting = new long[2 * BATCH];
  private final int[] homes = new int[BATCH];
  private final ByteSink key = new ByteSink(ENTRY_BYTES);
  private final ByteSink value = new ByteSink(Long.BYTES);
  private long valueBits;
  private long[] table = new long[2 * FIRST_ENTRIES];
  private int waitingLongs;
  private int keys;
  private boolean begun;
  private boolean ended;

  @SuppressWarnings("UnusedVariable") // Keeps the compiler from dropping the reads of fetchHomes.
  private long touched;

  /** The limit in bytes includes the copy that is made while the table grows. */
  RepeatCounts(int limit, Repeats repeats) {
    this.repeats = repeats;
    mostEntries = Integer.highestOneBit(limit / 3 * 2 / ENTRY_BYTES);
  }

  /** Whether it may need its memory. */
  boolean isCounting() {
    return begun && !ended;
  }

  /** False if the pair is not counted. No value of its key is left here then. */
  boolean add(ByteSink newKey, ByteSink newValue) {
    int length = newKey.length();
    byte[] bytes = newKey.array();
    if (ended || length > KEY_BYTES || bytes.length < ENTRY_BYTES) {
      return false;
    }
    if (!(begun && isTheValue(newValue)) && !begin(newValue)) {
      return false;
    }
    long rest = (long) LONG.get(bytes, Long.BYTES) & LOW_BYTES[Math.max(0, length - Long.BYTES)];
    count((long) LONG.get(bytes, 0) & LOW_BYTES[length], rest, length);
    return true;
  }

  /**
   * Counts a key of up to 8 ASCII letters with the value of the others, without making bytes of
   * either. False if it is not counted.
   */
  boolean addAscii(String text) {
    int length = text.length();
    if (length > Long.BYTES || !isCounting()) {
      return false;
    }
    long first = 0;
    int all = 0;
    // A fixed number of steps: a loop as long as the word would be mispredicted once for each.
    for (int i = 0; i < Long.BYTES && length > 0; i++) {
      char letter = text.charAt(i & ((i - length) >> 31));
      all |= letter;
      first |= (long) letter << (8 * i);
    }
    if (all >= 0x80) {
      return false;
    }
    count(first & LOW_BYTES[length], 0, length);
    return true;
  }

  private void count(long first, long rest, int length) {
    waiting[waitingLongs] = first;
    waiting[waitingLongs + 1] = (rest << REST_SHIFT) | ((length + 1L) << LENGTH_SHIFT);
    waitingLongs += 2;
    if (waitingLongs == waiting.length) {
      countWaiting();
    }
  }

  private boolean isTheValue(ByteSink other) {
    return other.length() == value.length()
        && KeyHash.rest(other.array(), 0, other.length()) == valueBits;
  }

  /** Takes the first value as the one to count; any other ends the counting. */
  private boolean begin(ByteSink first) {
    if (begun || first.length() >= Long.BYTES) {
      end();
      return false;
    }
    value.put(first.array(), 0, first.length());
    valueBits = KeyHash.rest(first.array(), 0, first.length());
    begun = true;
    return true;
  }

  private void countWaiting() {
    fetchHomes();
    int left = countAtHome();
    for (int i = 0; i < left; i += 2) {
      int at = find(waiting[i], waiting[i + 1]);
      long entry = table[at + 1];
      if (entry != 0 && (entry & MOST_TIMES) != MOST_TIMES) {
        table[at + 1] = entry + 1;
      } else {
        countAnew(at, waiting[i], waiting[i + 1]);
      }
    }
    waitingLongs = 0;
  }

  private void fetchHomes() {
    long sum = 0;
    for (int i = 0; i < waitingLongs; i += 2) {
      int at = home(waiting[i], waiting[i + 1]);
      homes[i >> 1] = at;
      sum += table[at + 1];
    }
    touched = sum;
  }

  /**
   * Counts the keys that are in the first entry that they may take, without a branch that could be
   * mispredicted. Moves the others to the front, and returns where they end.
   */
  private int countAtHome() {
    int left = 0;
    for (int i = 0; i < waitingLongs; i += 2) {
      long first = waiting[i];
      long second = waiting[i + 1];
      int at = homes[i >> 1];
      long entry = table[at + 1];
      long full = ((entry & MOST_TIMES) + 1) >>> LENGTH_SHIFT;
      long differs = (table[at] ^ first) | ((entry ^ second) >>> LENGTH_SHIFT) | full;
      int missed = (int) ((differs | -differs) >>> 63);
      table[at + 1] = entry + 1 - missed;
      waiting[left] = first;
      waiting[left + 1] = second;
      left += 2 * missed;
    }
    return left;
  }

  /** The index of the key's entry, or of the free one that it would take. */
  private int find(long first, long second) {
    int at = home(first, second);
    while (((table[at] ^ first) | ((table[at + 1] ^ second) >>> LENGTH_SHIFT)) != 0
        && table[at + 1] != 0) {
      at = (at + 2) & (table.length - 1);
    }
    return at;
  }

  /** Not {@link KeyHash}: keys that leave in the order of that would crowd in the next table. */
  private int home(long first, long second) {
    long hash = (first + (second >>> LENGTH_SHIFT) * 0xc2b2ae3d27d4eb4fL) * 0xff51afd7ed558ccdL;
    hash = (hash ^ (hash >>> 32)) * 0xc4ceb9fe1a85ec53L;
    return (int) (hash >>> Long.numberOfLeadingZeros(table.length - 1L)) & ~1;
  }

  /** For a new key, or one whose count is at its highest. */
  private void countAnew(int at, long first, long second) {
    if (table[at + 1] == 0) {
      keys++;
    } else {
      handOver(at);
    }
    table[at] = first;
    table[at + 1] = second + 1;
    int entries = table.length / 2;
    if (keys >= entries / 2) {
      if (entries < mostEntries) {
        grow();
      } else {
        handOverAll();
        Arrays.fill(table, 0);
      }
    }
  }

  private void grow() {
    long[] before = table;
    table = new long[2 * before.length];
    for (int from = 0; from < before.length; from += 2) {
      if (before[from + 1] != 0) {
        int at = find(before[from], before[from + 1]);
        table[at] = before[from];
        table[at + 1] = before[from + 1];
      }
    }
  }

  private void handOverAll() {
    for (int at = 0; at < table.length; at += 2) {
      if (table[at + 1] != 0) {
        handOver(at);
      }
    }
    keys = 0;
  }

  private void handOver(int at) {
    long entry = table[at + 1];
    key.clear();
    key.reserve(ENTRY_BYTES);
    LONG.set(key.array(), 0, table[at]);
    LONG.set(key.array(), Long.BYTES, entry >>> REST_SHIFT);
    key.cutTo((int) ((entry >>> LENGTH_SHIFT) & 0xf) - 1);
    repeats.accept(key, value, (int) (entry & MOST_TIMES));
  }

  /** Hands over all that is counted, and takes no more. */
  void end() {
    if (!ended) {
      countWaiting();
      handOverAll();
      table = null;
      ended = true;
    }
  }
}
