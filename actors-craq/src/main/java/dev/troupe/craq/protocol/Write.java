package dev.troupe.craq.protocol;

import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import dev.troupe.kryo.Growing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;

/**
 * What the head has decided on one request. It holds the new state and not the command, so no other
 * member computes anything (CR §3). A refusal is a write too, without a key.
 *
 * @param number counts the chain's writes without a gap
 * @param caller null if the head has acted by itself
 * @param key null if no single key changes
 * @param item null if the key is deleted
 * @param clears whether all keys are deleted
 * @param totals of the chain after this write
 * @param term drawn by the head, which uses no number twice in one term. Two logs that agree in a
 *     write's term are equal up to that write. 0 if it was stored without one.
 */
@Growing
public record Write(
    long number,
    Caller caller,
    Result result,
    Key key,
    Item item,
    boolean clears,
    Totals totals,
    long term) {

  /** About what a write or a call costs on the heap beside its bytes. */
  public static final int OVERHEAD = 256;

  /**
   * What a chain has beside its items.
   *
   * @param clearAtMillis when a delayed flush is due, or 0
   */
  public record Totals(long items, long bytes, long clearAtMillis) {
    public static final Totals NONE = new Totals(0, 0, 0);

    /** About what a row takes on disk beside its key and value. */
    public static final int ROW_BYTES = 40;

    /** About what the items take on disk, without compression. */
    public long footprint() {
      return bytes + items * ROW_BYTES;
    }

    public Totals replacing(Key key, Item old, Item next) {
      int more = (next == null ? 0 : 1) - (old == null ? 0 : 1);
      return new Totals(items + more, bytes + size(key, next) - size(key, old), clearAtMillis);
    }

    private static long size(Key key, Item item) {
      return item == null ? 0 : key.bytes().length + item.value().length;
    }

    public boolean isClearDue(long nowMillis) {
      return clearAtMillis != 0 && clearAtMillis <= nowMillis;
    }
  }

  public Write(
      long number,
      Caller caller,
      Result result,
      Key key,
      Item item,
      boolean clears,
      Totals totals) {
    this(number, caller, result, key, item, clears, totals, 0);
  }

  public Write inTerm(long ofHead) {
    return new Write(number, caller, result, key, item, clears, totals, ofHead);
  }

  public int size() {
    return OVERHEAD
        + (key == null ? 0 : key.bytes().length)
        + (item == null ? 0 : item.value().length);
  }

  public static long size(List<Write> writes) {
    long sum = 0;
    for (Write write : writes) {
      sum += write.size();
    }
    return sum;
  }

  /** The first of these writes, until they have so many bytes. */
  public static List<Write> batch(Collection<Write> writes, long bytes) {
    List<Write> batch = new ArrayList<>();
    long left = bytes;
    for (Iterator<Write> next = writes.iterator(); left > 0 && next.hasNext(); ) {
      Write write = next.next();
      batch.add(write);
      left -= write.size();
    }
    return batch;
  }
}
