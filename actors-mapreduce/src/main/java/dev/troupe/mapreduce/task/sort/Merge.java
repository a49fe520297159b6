package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.util.Arrays;
import java.util.List;

/**
 * Several segments as one: each key once, with its values segment by segment. Only one block of
 * each segment is in memory.
 *
 * <p>The segments form a tree of losers (Knuth, volume 3, §5.4.1), so the next key costs one
 * comparison for each level, and mostly only of two prefixes.
 */
final class Merge implements Values {

  private final SegmentReader[] segments;

  /** Of the key at which each segment stands; the highest for a segment that has ended. */
  private final long[] prefixes;

  private final boolean[] ended;

  /** Node 1 is the root, and segment s is the leaf {@code segments.length + s}. */
  private final int[] losers;

  private final ByteSink key = new ByteSink(Integer.MAX_VALUE - 8);
  private long keyPrefix;

  /** The segment with the smallest key, of equal ones the first. */
  private int winner;

  /** Whether the winner stands within the current key. */
  private boolean withinKey;

  Merge(List<SegmentReader> readers) {
    segments = readers.toArray(SegmentReader[]::new);
    prefixes = new long[segments.length];
    ended = new boolean[segments.length];
    losers = new int[segments.length];
    if (segments.length > 0) {
      winner = build(1);
    }
  }

  /** Fills the tree below a node, and returns the winner there. */
  private int build(int node) {
    if (node >= segments.length) {
      advance(node - segments.length);
      return node - segments.length;
    }
    int left = build(2 * node);
    int right = build(2 * node + 1);
    boolean leftWins = isBefore(left, right);
    losers[node] = leftWins ? right : left;
    return leftWins ? left : right;
  }

  /** Goes to the next key, past the values that are left of this one. */
  boolean nextKey() {
    while (withinKey) {
      leaveWinner();
    }
    if (segments.length == 0 || ended[winner]) {
      return false;
    }
    key.clear();
    key.put(array(), offset(), length());
    keyPrefix = prefixes[winner];
    withinKey = true;
    return true;
  }

  /** The current key's bytes. */
  ByteSink key() {
    return key;
  }

  /** The next value of the key. */
  @Override
  public boolean next() {
    while (withinKey) {
      if (segments[winner].next()) {
        return true;
      }
      leaveWinner();
    }
    return false;
  }

  /** Moves the winner to its next key, and sees whether the new winner has the current key. */
  private void leaveWinner() {
    int best = winner;
    advance(best);
    for (int node = (segments.length + best) >>> 1; node > 0; node >>>= 1) {
      int other = losers[node];
      // Without a branch, which the processor would guess wrong every other time.
      int swap = (other ^ best) & winsMask(other, best);
      losers[node] = other ^ swap;
      best ^= swap;
    }
    winner = best;
    withinKey = prefixes[best] == keyPrefix && !ended[best] && winnerHasKey();
  }

  /** All ones if {@link #isBefore}, else 0. */
  private int winsMask(int one, int other) {
    long a = prefixes[one];
    long b = prefixes[other];
    if (a == b) {
      return isBefore(one, other) ? -1 : 0;
    }
    long difference = a - b;
    // The sign of the difference, inverted if that has overflowed.
    return (int) ((difference ^ ((a ^ b) & (difference ^ a))) >> (Long.SIZE - 1));
  }

  private boolean winnerHasKey() {
    int length = length();
    return length == key.length()
        && (length <= Long.BYTES
            || Arrays.equals(array(), offset(), offset() + length, key.array(), 0, length));
  }

  private void advance(int segment) {
    if (segments[segment].nextKey()) {
      // With the highest bit inverted, prefixes compare as signed numbers.
      prefixes[segment] = segments[segment].prefix() ^ Long.MIN_VALUE;
    } else {
      prefixes[segment] = Long.MAX_VALUE;
      ended[segment] = true;
    }
  }

  private boolean isBefore(int one, int other) {
    if (prefixes[one] != prefixes[other]) {
      return prefixes[one] < prefixes[other];
    }
    int order =
        ended[one] || ended[other]
            ? Boolean.compare(ended[one], ended[other])
            : compareKeys(segments[one], segments[other]);
    return order != 0 ? order < 0 : one < other;
  }

  /** Of keys with equal prefixes. */
  private static int compareKeys(SegmentReader a, SegmentReader b) {
    if (Math.min(a.length(), b.length()) <= Long.BYTES) {
      return a.length() - b.length();
    }
    return Arrays.compareUnsigned(
        a.array(),
        a.offset() + Long.BYTES,
        a.offset() + a.length(),
        b.array(),
        b.offset() + Long.BYTES,
        b.offset() + b.length());
  }

  @Override
  public byte[] array() {
    return segments[winner].array();
  }

  @Override
  public int offset() {
    return segments[winner].offset();
  }

  @Override
  public int length() {
    return segments[winner].length();
  }
}
