package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Counts how often each short key came, as long as all came with the same value. That is the case
 * of §4.3, in which a task emits {@code <the, 1>} thousands of times. A pair then costs one or two
 * looks at memory, and its value is not stored at all. The first other value ends the counting, so
 * a key's values keep their order.
 *
 * <p>The table's frequent keys lie far apart, each in a page of its own. So they get a second entry
 * in a small table, which stays in the processor's cache and is asked first.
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
  static final int MAX_TIMES = (1 << 12) - 1;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final int ENTRY_BYTES = 2 * Long.BYTES;
  private static final int LENGTH_SHIFT = 12;
  private static final int REST_SHIFT = 16;
  private static final int FIRST_ENTRIES = 16;

  /** Up to so many rare keys wait, so that the processor fetches their entries side by side. */
  private static final int BATCH = 1024;

  /** So many take 128 KiB. */
  private static final int MAX_FREQUENT = 1 << 13;

  /** When the large table has counted a key so often, the count moves to the small one. */
  private static final int FREQUENT_AFTER = 128;

  /** At index n, the lowest n bytes. A table spares a branch that depends on the key. */
  private static final long[] LOW_BYTES = new long[2 * Long.BYTES];

  static {
    Arrays.setAll(LOW_BYTES, n -> n >= Long.BYTES ? -1L : ~(-1L << (8 * n)));
  }

  private final Repeats repeats;
  private final int maxEntries;
  private final long[] waiting;

  private final ByteSink key = new ByteSink(ENTRY_BYTES);
  private final ByteSink value = new ByteSink(Long.BYTES);
  private long valueBits;
  private long[] table = new long[2 * FIRST_ENTRIES];

  /** Null before the counting begins, and after its end. */
  private long[] frequent;

  private int waitingLongs;
  private int keys;
  private boolean ended;
  private long pairs;
  private long bytes;

  @SuppressWarnings("UnusedVariable") // Keeps the compiler from dropping the reads of fetchHomes.
  private long touched;

  /** The limit in bytes is for the large table, with the copy that is made while it grows. */
  RepeatCounts(int limit, Repeats repeats) {
    this.repeats = repeats;
    maxEntries = Integer.highestOneBit(limit / 3 * 2 / ENTRY_BYTES);
    waiting = new long[2 * Math.max(1, Math.min(BATCH, maxEntries / 4))];
  }

  /** Whether it may need its memory. */
  boolean isCounting() {
    return frequent != null;
  }

  /** False if the pair is not counted. No value of its key is left here then. */
  boolean add(ByteSink newKey, ByteSink newValue) {
    int length = newKey.length();
    byte[] array = newKey.array();
    if (ended || length > KEY_BYTES || array.length < ENTRY_BYTES) {
      return false;
    }
    if (!(isCounting() && isTheValue(newValue)) && !begin(newValue)) {
      return false;
    }
    long rest = (long) LONG.get(array, Long.BYTES) & LOW_BYTES[Math.max(0, length - Long.BYTES)];
    count((long) LONG.get(array, 0) & LOW_BYTES[length], rest, length);
    return true;
  }

  /**
   * Counts an ASCII key with the value of the others, without making bytes of either. False if it
   * is not counted. This is compiled into the mapper, so it has to stay short.
   */
  boolean addAscii(String text) {
    int length = text.length();
    if (length > Long.BYTES) {
      return addLongerAscii(text);
    }
    return length > 0 && countAscii(AsciiText.letters(text, 0), 0, length);
  }

  private boolean addLongerAscii(String text) {
    int length = text.length();
    return length <= KEY_BYTES
        && countAscii(AsciiText.letters(text, 0), AsciiText.letters(text, 1), length);
  }

  private boolean countAscii(long first, long rest, int length) {
    if (!AsciiText.isAscii(first | rest) || !isCounting()) {
      return false;
    }
    count(first, rest, length);
    return true;
  }

  private void count(long first, long rest, int length) {
    long second = (rest << REST_SHIFT) | ((length + 1L) << LENGTH_SHIFT);
    int at = frequentPlace(first, second);
    long entry = frequent[at + 1];
    // A count that is full carries into the length, so it differs too.
    long differs = ((entry ^ second) | ((entry + 1) ^ second)) >>> LENGTH_SHIFT;
    if (((frequent[at] ^ first) | differs) == 0) {
      frequent[at + 1] = entry + 1;
      return;
    }
    waiting[waitingLongs] = first;
    waiting[waitingLongs + 1] = second;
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
    if (isCounting() || first.length() >= Long.BYTES) {
      end();
      return false;
    }
    value.put(first.array(), 0, first.length());
    valueBits = KeyHash.rest(first.array(), 0, first.length());
    frequent = new long[2 * Math.max(2, Math.min(MAX_FREQUENT, maxEntries / 8))];
    return true;
  }

  private void countWaiting() {
    fetchHomes();
    for (int i = 0; i < waitingLongs; i += 2) {
      int at = find(waiting[i], waiting[i + 1]);
      long entry = table[at + 1];
      if (entry != 0 && ((entry + 1) & (FREQUENT_AFTER - 1)) != 0) {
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
      sum += table[home(waiting[i], waiting[i + 1]) + 1];
    }
    touched = sum;
  }

  /** A key has only this one, and takes it from the key that was there. */
  private int frequentPlace(long first, long second) {
    long hash = (first + second) * 0x9e3779b97f4a7c15L;
    return (int) (hash >>> Long.numberOfLeadingZeros(2L * MAX_FREQUENT - 1))
        & (frequent.length - 2);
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

  /** For a new key, or one that turns out to be frequent. */
  private void countAnew(int at, long first, long second) {
    if (table[at + 1] == 0) {
      enter(at, first, second);
    } else {
      table[at + 1] = second;
      makeFrequent(first, second);
    }
  }

  private void makeFrequent(long first, long second) {
    int at = frequentPlace(first, second);
    // It may have become one earlier in this batch.
    long times = frequent[at + 1] ^ second;
    if (frequent[at] != first || times < 0 || times > MAX_TIMES - FREQUENT_AFTER) {
      handOver(frequent, at, repeats);
      frequent[at] = first;
      frequent[at + 1] = second;
    }
    frequent[at + 1] += FREQUENT_AFTER;
  }

  private void enter(int at, long first, long second) {
    keys++;
    table[at] = first;
    table[at + 1] = second + 1;
    int entries = table.length / 2;
    if (keys >= entries / 2) {
      if (entries < maxEntries) {
        grow();
      } else {
        handOverAll(table, repeats);
        Arrays.fill(table, 0);
        keys = 0;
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

  private void handOverAll(long[] entries, Repeats to) {
    for (int at = 0; at < entries.length; at += 2) {
      handOver(entries, at, to);
    }
  }

  private void handOver(long[] entries, int at, Repeats to) {
    long entry = entries[at + 1];
    int times = (int) (entry & MAX_TIMES);
    if (times == 0) {
      return;
    }
    key.clear();
    key.reserve(ENTRY_BYTES);
    LONG.set(key.array(), 0, entries[at]);
    LONG.set(key.array(), Long.BYTES, entry >>> REST_SHIFT);
    key.cutTo((int) ((entry >>> LENGTH_SHIFT) & 0xf) - 1);
    pairs += times;
    bytes += (long) times * (key.length() + value.length());
    to.accept(key, value, times);
  }

  /** How many pairs it has handed over. */
  long pairs() {
    return pairs;
  }

  /** The size of their keys and values. */
  long bytes() {
    return bytes;
  }

  /** Hands over all that is counted, and takes no more. */
  void end() {
    end(repeats);
  }

  /** The same, but nothing follows for a key whose count goes to {@code last}. */
  void end(Repeats last) {
    if (isCounting()) {
      countWaiting();
      handOverAll(frequent, repeats);
      handOverAll(table, last);
    }
    table = null;
    frequent = null;
    ended = true;
  }
}
