package dev.troupe.mapreduce.task;

import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counters of one attempt. */
final class Tally {

  private static final int MAX = 1_000;
  private static final int LONGEST_NAME = 200;

  private final SortedMap<String, Long> counters = new TreeMap<>();

  void add(String counter, long amount) {
    if (counters.merge(counter, amount, Long::sum) == amount && isTooMuch(counter)) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a task has at most %,d counters with names of at most %d characters",
              MAX,
              LONGEST_NAME));
    }
  }

  private boolean isTooMuch(String counter) {
    return !Counters.isOfEngine(counter)
        && (counters.size() > MAX || counter.length() > LONGEST_NAME);
  }

  SortedMap<String, Long> counters() {
    return counters;
  }
}
