package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Words;
import java.util.stream.IntStream;

/**
 * The positions of a command's keys among its words.
 *
 * @param first of the keys at fixed positions; 0 for none
 * @param last negative ones count from the end
 * @param countAt of a number that says how many further keys follow it; 0 for none
 */
public record KeySpec(int first, int last, int countAt) {
  static final KeySpec NONE = new KeySpec(0, 0, 0);
  static final KeySpec ONE = new KeySpec(1, 1, 0);
  static final KeySpec TWO = new KeySpec(1, 2, 0);
  static final KeySpec ALL = new KeySpec(1, -1, 0);
  static final KeySpec SECOND = new KeySpec(2, 2, 0);
  static final KeySpec FROM_SECOND = new KeySpec(2, -1, 0);
  static final KeySpec BEFORE_TIMEOUT = new KeySpec(1, -2, 0);

  /** The first half of the words behind STREAMS. */
  static final KeySpec STREAMS = new KeySpec(0, 0, -1);

  static KeySpec counted(int countAt) {
    return new KeySpec(0, 0, countAt);
  }

  /** A wrong count names no keys; the action then fails before it uses any. */
  public int[] positions(Words c) {
    if (equals(ONE)) {
      return new int[] {1};
    }
    IntStream fixed =
        first == 0 || first >= c.count()
            ? IntStream.empty()
            : IntStream.rangeClosed(first, last < 0 ? c.count() + last : last);
    if (countAt == 0) {
      return fixed.toArray();
    }
    int from = (countAt > 0 ? countAt : ReadOptions.streamsAt(c)) + 1;
    long count = countAt > 0 ? count(c) : (c.count() - from) / 2;
    return count < 0 || count > c.count() - from
        ? fixed.toArray()
        : IntStream.concat(fixed, IntStream.range(from, from + (int) count)).toArray();
  }

  private long count(Words c) {
    try {
      return c.integer(countAt);
    } catch (CommandException noNumber) {
      return 0;
    }
  }
}
