package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;

/**
 * The options of LMPOP, ZMPOP and their blocking forms.
 *
 * @param lowEnd LEFT or MIN
 */
record MultiPop(boolean lowEnd, long count) {
  /** Checks the timeout too, if one stands before the number of keys. */
  static MultiPop of(WordList c, int countAt, String low, String high) throws CommandException {
    long keys = c.atLeast(countAt, 1, "ERR numkeys should be greater than 0");
    if (keys >= c.count() - countAt - 1) {
      throw CommandException.syntax();
    }
    int endAt = countAt + 1 + (int) keys;
    boolean lowEnd = c.either(endAt, low, high);
    boolean counted = c.is(endAt + 1, "count") && endAt + 2 < c.count();
    long count = counted ? c.atLeast(endAt + 2, 1, "ERR count should be greater than 0") : 1;
    if (c.count() != endAt + (counted ? 3 : 1)) {
      throw CommandException.syntax();
    }
    if (countAt > 1) {
      c.timeout(1);
    }
    return new MultiPop(lowEnd, count);
  }
}
