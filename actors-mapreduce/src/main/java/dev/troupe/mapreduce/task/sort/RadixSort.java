package dev.troupe.mapreduce.task.sort;

import java.util.Arrays;

/**
 * Sorts unsigned numbers, each with a value beside it, from the most significant digit on. Equal
 * numbers keep their order.
 */
final class RadixSort {

  /** Up to so many numbers an insertion sort is faster. */
  private static final int FEW = 32;

  /** The counts of a digit's values fit into the processor's first cache. */
  private static final int MAX_BITS = 11;

  private final long[] numbers;
  private final int[] values;
  private final long[] spareNumbers;
  private final int[] spareValues;

  /** For each depth of calls; each depth settles at least one bit. */
  private final int[][] counts = new int[Long.SIZE][];

  /** Sorts ranges of the first {@code size} elements. */
  RadixSort(long[] numbers, int[] values, int size) {
    this.numbers = numbers;
    this.values = values;
    spareNumbers = new long[size];
    spareValues = new int[size];
  }

  void sort(int from, int to) {
    sort(from, to, 0);
  }

  private void sort(int from, int to, int depth) {
    if (to - from <= FEW) {
      insert(from, to);
      return;
    }
    int unsettled = Long.SIZE - Long.numberOfLeadingZeros(differences(from, to));
    if (unsettled == 0) {
      return;
    }
    int bits = Math.min(MAX_BITS, Integer.SIZE - Integer.numberOfLeadingZeros(to - from));
    int shift = Math.max(0, unsettled - bits);
    if (counts[depth] == null) {
      counts[depth] = new int[1 << MAX_BITS];
    }
    int[] ends = counts[depth];
    int mask = (1 << bits) - 1;
    count(from, to, shift, mask, ends);
    distribute(from, to, shift, mask, ends);
    int begin = from;
    for (int digit = 0; digit <= mask; digit++) {
      int end = from + ends[digit];
      if (end - begin > 1) {
        sort(begin, end, depth + 1);
      }
      begin = end;
    }
  }

  /** The bits in which not all numbers agree. */
  private long differences(int from, int to) {
    long first = numbers[from];
    long bits = 0;
    for (int i = from; i < to; i++) {
      bits |= numbers[i] ^ first;
    }
    return bits;
  }

  /** Finds where the numbers with each digit will begin. */
  private void count(int from, int to, int shift, int mask, int[] begins) {
    Arrays.fill(begins, 0, mask + 1, 0);
    for (int i = from; i < to; i++) {
      begins[(int) (numbers[i] >>> shift) & mask]++;
    }
    int before = 0;
    for (int digit = 0; digit <= mask; digit++) {
      int count = begins[digit];
      begins[digit] = before;
      before += count;
    }
  }

  /** Orders by one digit, and leaves in {@code next} where the numbers with each digit end. */
  private void distribute(int from, int to, int shift, int mask, int[] next) {
    for (int i = from; i < to; i++) {
      long number = numbers[i];
      int at = next[(int) (number >>> shift) & mask]++;
      spareNumbers[at] = number;
      spareValues[at] = values[i];
    }
    System.arraycopy(spareNumbers, 0, numbers, from, to - from);
    System.arraycopy(spareValues, 0, values, from, to - from);
  }

  private void insert(int from, int to) {
    for (int i = from + 1; i < to; i++) {
      long number = numbers[i];
      int value = values[i];
      int at = i;
      while (at > from && numbers[at - 1] + Long.MIN_VALUE > number + Long.MIN_VALUE) {
        numbers[at] = numbers[at - 1];
        values[at] = values[at - 1];
        at--;
      }
      numbers[at] = number;
      values[at] = value;
    }
  }
}
